package io.roster.discovery.spring.lane;

import java.lang.reflect.Modifier;
import java.util.function.Function;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreakerFactory;
import org.springframework.core.NativeDetector;

/**
 * Runs what a circuit breaker of Spring Cloud protects in the lane of its caller. A
 * breaker has threads of its own, and HTTP interfaces use it without being asked. A
 * reactive breaker is looked up in the lane of its chain, for {@link Resilience4jLanes}.
 */
final class BreakerLanes implements BeanPostProcessor {

	/** Applications inject the factory by its class, so the proxy extends that. */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof CircuitBreakerFactory || bean instanceof ReactiveCircuitBreakerFactory)
				|| !canBeExtended(bean.getClass())) {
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
		Class<?> type = call.getMethod().getReturnType();
		if (type == ReactiveCircuitBreaker.class && result instanceof ReactiveCircuitBreaker breaker) {
			return new InLaneOfChain(breaker);
		}
		return (type == CircuitBreaker.class && result instanceof CircuitBreaker breaker) ? new InLane(breaker)
				: result;
	}

	private record InLane(CircuitBreaker breaker) implements CircuitBreaker {

		@Override
		public <T extends @Nullable Object> T run(Supplier<T> work, Function<@Nullable Throwable, T> fallback) {
			String lane = CurrentLane.ofThread();
			return this.breaker.run((lane == null) ? work : () -> CurrentLane.in(lane, work), fallback);
		}

	}

	private record InLaneOfChain(ReactiveCircuitBreaker breaker) implements ReactiveCircuitBreaker {

		@Override
		public <T> Mono<T> run(Mono<T> work, Function<Throwable, Mono<T>> fallback) {
			return Mono.deferContextual((context) -> CurrentLane.in(context.getOrDefault(CurrentLane.KEY, null),
					() -> this.breaker.run(work, fallback)));
		}

		@Override
		public <T> Flux<T> run(Flux<T> work, Function<Throwable, Flux<T>> fallback) {
			return Flux.deferContextual((context) -> CurrentLane.in(context.getOrDefault(CurrentLane.KEY, null),
					() -> this.breaker.run(work, fallback)));
		}

	}

}
