package io.roster.discovery.spring.lane;

import java.util.function.Function;
import java.util.function.Supplier;

import io.roster.discovery.spring.proxy.SubclassProxies;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreakerFactory;

/**
 * Runs code that is protected by a Spring Cloud circuit breaker in the lane of its
 * caller. This is needed because a circuit breaker has its own threads, and HTTP
 * interface clients use one implicitly. A reactive circuit breaker is looked up in the
 * lane of its reactive chain, so that {@link Resilience4jLanes} can supply the lane's
 * copy.
 */
final class BreakerLanes implements BeanPostProcessor {

	/**
	 * Wraps a circuit breaker factory in a subclass proxy, because applications inject
	 * the factory by its class.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		boolean isFactory = bean instanceof CircuitBreakerFactory || bean instanceof ReactiveCircuitBreakerFactory;
		if (!isFactory || !SubclassProxies.canExtend(bean.getClass())) {
			return bean;
		}
		return SubclassProxies.create(bean, BreakerLanes::wrapCreatedBreaker);
	}

	private static @Nullable Object wrapCreatedBreaker(MethodInvocation call) throws Throwable {
		Object result = call.proceed();
		Class<?> type = call.getMethod().getReturnType();
		if (type == ReactiveCircuitBreaker.class && result instanceof ReactiveCircuitBreaker breaker) {
			return new LaneAwareReactiveBreaker(breaker);
		}
		if (type == CircuitBreaker.class && result instanceof CircuitBreaker breaker) {
			return new LaneAwareBreaker(breaker);
		}
		return result;
	}

	/**
	 * A circuit breaker that runs the protected code in the lane of the calling thread.
	 */
	private record LaneAwareBreaker(CircuitBreaker breaker) implements CircuitBreaker {

		@Override
		public <T extends @Nullable Object> T run(Supplier<T> work, Function<@Nullable Throwable, T> fallback) {
			String lane = CurrentLane.getThreadLane();
			if (lane == null) {
				return this.breaker.run(work, fallback);
			}
			return this.breaker.run(() -> CurrentLane.callInLane(lane, work), fallback);
		}

	}

	/**
	 * A reactive circuit breaker that calls its delegate on subscription, in the lane
	 * from the Reactor context.
	 */
	private record LaneAwareReactiveBreaker(ReactiveCircuitBreaker breaker) implements ReactiveCircuitBreaker {

		@Override
		public <T> Mono<T> run(Mono<T> work, Function<Throwable, Mono<T>> fallback) {
			return Mono.deferContextual((context) -> CurrentLane.callInLane(context.getOrDefault(CurrentLane.KEY, null),
					() -> this.breaker.run(work, fallback)));
		}

		@Override
		public <T> Flux<T> run(Flux<T> work, Function<Throwable, Flux<T>> fallback) {
			return Flux.deferContextual((context) -> CurrentLane.callInLane(context.getOrDefault(CurrentLane.KEY, null),
					() -> this.breaker.run(work, fallback)));
		}

	}

}
