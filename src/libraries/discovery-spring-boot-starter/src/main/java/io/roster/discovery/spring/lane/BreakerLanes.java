package io.roster.discovery.spring.lane;

import java.lang.reflect.Modifier;
import java.util.function.Function;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.core.NativeDetector;

/**
 * Runs what a circuit breaker of Spring Cloud protects in the lane of its caller. A
 * breaker has threads of its own, and HTTP interfaces use it without being asked.
 */
final class BreakerLanes implements BeanPostProcessor {

	/** Applications inject the factory by its class, so the proxy extends that. */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof CircuitBreakerFactory) || !canBeExtended(bean.getClass())) {
			return bean;
		}
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice((MethodInterceptor) BreakerLanes::create);
		return proxy.getProxy(bean.getClass().getClassLoader());
	}

	private static boolean canBeExtended(Class<?> type) {
		return !NativeDetector.inNativeImage() && !Modifier.isFinal(type.getModifiers())
				&& type.getConstructors().length > 0;
	}

	private static @Nullable Object create(MethodInvocation call) throws Throwable {
		Object result = call.proceed();
		return (call.getMethod().getReturnType() == CircuitBreaker.class && result instanceof CircuitBreaker breaker)
				? new InLane(breaker) : result;
	}

	private record InLane(CircuitBreaker breaker) implements CircuitBreaker {

		@Override
		public <T extends @Nullable Object> T run(Supplier<T> work, Function<@Nullable Throwable, T> fallback) {
			String lane = CurrentLane.ofThread();
			return this.breaker.run((lane == null) ? work : () -> {
				String before = CurrentLane.enter(lane);
				try {
					return work.get();
				}
				finally {
					CurrentLane.enter(before);
				}
			}, fallback);
		}

	}

}
