package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Outcome;
import io.roster.discovery.spring.failover.ClientDisconnectHandler;
import io.roster.discovery.spring.failover.RequestResult;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties.Retry;
import org.springframework.http.HttpMethod;

/**
 * The loop of attempts, in a blocking and an asynchronous form. The adapter of a client
 * sends one {@link Attempt}, and reports what happened. {@link Attempts} decides about
 * the next one.
 *
 * @param maxAttempts how many instances one request is sent to at most
 * @param properties returns Spring Cloud's settings for a service
 */
record Failover(int maxAttempts, Function<String, @Nullable LoadBalancerProperties> properties) {

	/**
	 * For an application that sets none. TCP sends a lost SYN again after 1 s, and once
	 * more after 3 s (RFC 6298). So one lost packet does not fail the request.
	 */
	static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	/** RFC 9110, section 9.2.2. */
	private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

	/**
	 * Begins a request.
	 * @param parent the client's own observation; {@code null} for that of the thread
	 */
	Attempt first(HttpMethod method, @Nullable Observation parent) {
		return new Attempt(new Attempts(this.maxAttempts, IDEMPOTENT.contains(method.name())), parent);
	}

	/**
	 * Sends a request until an attempt is final, and reports the result.
	 * @param discard releases the connection of an answer that the caller does not get
	 */
	<T> T send(@Nullable String service, Attempt first, Blocking<Attempt, T> adapter, Consumer<T> discard)
			throws IOException {
		try {
			return repeat(first, retry(service), adapter, discard);
		}
		finally {
			first.result.report();
		}
	}

	private static <T> T repeat(Attempt attempt, Retry retry, Blocking<Attempt, T> adapter, Consumer<T> discard)
			throws IOException {
		T answer;
		try (attempt) {
			answer = attempt.onThisThread(() -> adapter.apply(attempt));
		}
		catch (IOException | RuntimeException ex) {
			Attempt next = attempt.next(ex, retry);
			if (next == null) {
				throw ex;
			}
			return repeat(next, retry, adapter, discard);
		}
		Attempt next = attempt.next(null, retry);
		if (next == null) {
			return answer;
		}
		discard.accept(answer);
		return repeat(next, retry, adapter, discard);
	}

	/** A reactive client carries its observation in the subscriber's context. */
	<T> Mono<T> sendAsync(@Nullable String service, HttpMethod method, Async<T> adapter) {
		return Mono.deferContextual((context) -> sendAsync(service,
				first(method, context.getOrDefault(ObservationThreadLocalAccessor.KEY, null)), adapter, context));
	}

	<T> Mono<T> sendAsync(@Nullable String service, Attempt first, Async<T> adapter, ContextView context) {
		return Mono.using(() -> first.result, (result) -> repeatAsync(first, retry(service), adapter, context),
				RequestResult::report);
	}

	private static <T> Mono<T> repeatAsync(Attempt attempt, Retry retry, Async<T> adapter, ContextView context) {
		return sendOnce(attempt, adapter, context).materialize().flatMap((signal) -> {
			Throwable failure = signal.getThrowable();
			T answer = signal.get();
			Attempt next = attempt.next(failure, retry);
			if (next == null) {
				return (failure != null) ? Mono.error(failure) : Mono.justOrEmpty(answer);
			}
			Mono<Void> discarded = (answer != null) ? adapter.discard(answer) : Mono.empty();
			return discarded.onErrorComplete().then(repeatAsync(next, retry, adapter, context));
		});
	}

	/**
	 * The attempt replaces the entry of {@link ClientDisconnectHandler} in the context,
	 * and passes it on to nested calls. Reactor Netty changes the context many times,
	 * which is much more expensive with over three entries.
	 */
	private static <T> Mono<T> sendOnce(Attempt attempt, Async<T> adapter, ContextView context) {
		Attempt enclosing = context.getOrDefault(Attempt.class, null);
		attempt.clientDisconnected = (enclosing != null) ? enclosing.clientDisconnected
				: ClientDisconnectHandler.disconnected(context);
		return Mono.using(() -> attempt, adapter::send).doOnCancel(() -> {
			if (attempt.clientDisconnected.getAsBoolean()) {
				attempt.end(Outcome.UNKNOWN);
			}
		}).contextWrite((outer) -> outer.delete(ClientDisconnectHandler.class).put(Attempt.class, attempt));
	}

	private Retry retry(@Nullable String service) {
		LoadBalancerProperties settings = (service != null) ? this.properties.apply(service) : null;
		return (settings != null) ? settings.getRetry() : new Retry();
	}

	/**
	 * The adapter of a reactive client.
	 *
	 * @param <T> the answer
	 */
	interface Async<T> {

		Mono<T> send(Attempt attempt);

		/** Releases the connection of an answer that the caller does not get. */
		default Mono<Void> discard(T answer) {
			return Mono.empty();
		}

	}

	/**
	 * A step of a client that blocks.
	 *
	 * @param <A> its argument
	 * @param <T> its result
	 */
	interface Blocking<A, T> {

		T apply(A argument) throws IOException;

	}

}
