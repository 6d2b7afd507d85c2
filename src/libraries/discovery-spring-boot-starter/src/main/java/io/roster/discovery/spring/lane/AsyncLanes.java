package io.roster.discovery.spring.lane;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/**
 * Runs {@code @Async} methods in the lane of their caller, regardless of the executor.
 * One advice captures the lane before the thread switch, and another applies it
 * afterwards.
 * <p>
 * This post-processor is unordered, so it runs after the post-processor for
 * {@code @Async}.
 */
final class AsyncLanes implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof Advised proxy && !proxy.isFrozen()) {
			for (Advisor advisor : proxy.getAdvisors()) {
				if (advisor instanceof AsyncAnnotationAdvisor async) {
					int index = proxy.indexOf(async);
					proxy.addAdvisor(index + 1, advisor(async, AsyncLanes::proceedInCapturedLane));
					proxy.addAdvisor(index, advisor(async, AsyncLanes::captureLane));
				}
			}
		}
		return bean;
	}

	private static Advisor advisor(AsyncAnnotationAdvisor async, MethodInterceptor advice) {
		return new DefaultPointcutAdvisor(async.getPointcut(), advice);
	}

	private static @Nullable Object captureLane(MethodInvocation call) throws Throwable {
		((ProxyMethodInvocation) call).setUserAttribute(CurrentLane.KEY, CurrentLane.getThreadLane());
		return call.proceed();
	}

	private static @Nullable Object proceedInCapturedLane(MethodInvocation call) throws Throwable {
		String callerLane = (String) ((ProxyMethodInvocation) call).getUserAttribute(CurrentLane.KEY);
		String previousLane = CurrentLane.enter(callerLane);
		try {
			return call.proceed();
		}
		finally {
			CurrentLane.enter(previousLane);
		}
	}

}
