package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;

import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.roster.discovery.balance.Attempts;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.http.HttpMethod;

/**
 * The loop of attempts, in a blocking and an asynchronous form. The adapter of a client
 * sends one {@link Attempt}, and reports what happened. {@link Attempts} decides about
 * the next one.
 *
 * @param maxAttempts how many instances one request is sent to at most
 */
record Failover(int maxAttempts) {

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
		return new Attempt(new Attempts(this.maxAttempts, IDEMPOTENT.contains(method.name())), parent, null);
	}

	static <T> T send(Attempt attempt, Blocking<Attempt, T> adapter) throws IOException {
		try (attempt) {
			return attempt.onThisThread(() -> adapter.apply(attempt));
		}
		catch (IOException | RuntimeException ex) {
			Attempt next = attempt.next(ex);
			if (next == null) {
				throw ex;
			}
			return send(next, adapter);
		}
	}

	/** A reactive client carries its observation in the subscriber's context. */
	<T> Mono<T> sendAsync(HttpMethod method, Function<Attempt, Mono<T>> adapter) {
		return Mono.deferContextual((context) -> sendAsync(
				first(method, context.getOrDefault(ObservationThreadLocalAccessor.KEY, null)), adapter));
	}

	static <T> Mono<T> sendAsync(Attempt attempt, Function<Attempt, Mono<T>> adapter) {
		return Mono.using(() -> attempt, adapter)
			.contextWrite((context) -> context.put(Attempt.class, attempt))
			.onErrorResume((failure) -> {
				Attempt next = attempt.next(failure);
				return (next != null) ? sendAsync(next, adapter) : Mono.error(failure);
			});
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
