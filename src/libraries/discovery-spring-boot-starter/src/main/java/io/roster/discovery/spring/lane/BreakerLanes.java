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
 * Runs what a circuit breaker of Spring Cloud protects in the lane of its caller. A
 * breaker has threads of its own, and HTTP interfaces use it without being asked. A
 * reactive breaker is looked up in the lane of its chain, for {@link Resilience4jLanes}.
 */
final class BreakerLanes implements BeanPostProcessor {

	/** Applications inject the factory by its class, so the proxy extends that. */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof CircuitBreakerFactory || bean instanceof ReactiveCircuitBreakerFactory)
				|| !SubclassProxies.canExtend(bean.getClass())) {
			return bean;
		}
		return SubclassProxies.create(bean, BreakerLanes::create);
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
