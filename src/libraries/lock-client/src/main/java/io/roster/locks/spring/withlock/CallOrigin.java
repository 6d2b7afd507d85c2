package io.roster.locks.spring.withlock;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;

/**
 * Whether a call of a locked method comes from a scheduled task. The invocation keeps its
 * origin, because {@code @Async} and {@code @Retryable} may continue on another thread.
 */
final class CallOrigin {

	private static final ThreadLocal<Occurrence> CURRENT = new ThreadLocal<>();

	private static final String ORIGIN = CallOrigin.class.getName();

	private static final String BEAN_NAME = ORIGIN + ".beanName";

	/** The occurrence, if the call comes from a locked task. */
	final @Nullable Occurrence occurrence;

	/** Whether the call is known to come from a scheduled task. */
	final boolean isTask;

	private final AtomicBoolean attempted = new AtomicBoolean();

	private CallOrigin(MethodInvocation invocation, TaskDetector detector) {
		this.occurrence = CURRENT.get();
		this.isTask = this.occurrence != null || detector.detectsTask(invocation);
	}

	static void run(Occurrence occurrence, Runnable task) {
		CURRENT.set(occurrence);
		try {
			task.run();
		}
		finally {
			CURRENT.remove();
		}
	}

	/** Returns the outermost advice of a bean, which runs on the caller's thread. */
	static MethodInterceptor recorder(String beanName, TaskDetector detector) {
		return (invocation) -> {
			ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
			call.setUserAttribute(BEAN_NAME, beanName);
			call.setUserAttribute(ORIGIN, new CallOrigin(call, detector));
			return call.proceed();
		};
	}

	static CallOrigin of(MethodInvocation invocation, LockedMethod method, TaskDetector detector) {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		CallOrigin recorded = (CallOrigin) call.getUserAttribute(ORIGIN);
		if (recorded != null && !method.isReactive()) {
			return recorded;
		}
		// Spring calls a reactive task once, and subscribes for each run.
		CallOrigin current = new CallOrigin(call, detector);
		if (recorded != null && !current.isTask) {
			return recorded;
		}
		call.setUserAttribute(ORIGIN, current);
		return current;
	}

	/** Returns the name of the called bean, or of its class if the proxy is frozen. */
	static String beanNameOf(MethodInvocation invocation) {
		if (((ProxyMethodInvocation) invocation).getUserAttribute(BEAN_NAME) instanceof String beanName) {
			return beanName;
		}
		return AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis())).getName();
	}

	/** Records an attempt, and returns whether it is the first of the call. */
	boolean beginAttempt() {
		return !this.attempted.getAndSet(true);
	}

}
