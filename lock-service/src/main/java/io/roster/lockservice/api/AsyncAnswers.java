package io.roster.lockservice.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.roster.http.stream.WaitingConnections;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;

import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Adapts asynchronous results to return values of Spring MVC handler methods, so that no
 * thread waits for them. Each method returns a {@link ResponseEntity} if the result is
 * already available, and a {@link DeferredResult} otherwise.
 */
@Component
@RequiredArgsConstructor
class AsyncAnswers {

	/**
	 * The value that disables Spring MVC's timeout. {@link LeaseCalls} applies its own
	 * timeout to each call.
	 */
	private static final long UNBOUNDED = 0;

	private final LeaseCalls calls;

	private final WaitingConnections connections;

	/**
	 * Spring's proxy for the current request.
	 */
	private final HttpServletRequest http;

	/**
	 * Responds with the converted outcome, or with a problem if the outcome fails or
	 * times out. The outcome is canceled if the request ends first.
	 */
	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse) {
		return answer(outcome, toResponse, Duration.ZERO);
	}

	/**
	 * Responds with the converted outcome, extending the usual timeout by the given time.
	 */
	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse,
			Duration extraTime) {
		return send(this.calls.answer(outcome, toResponse, extraTime), () -> outcome.cancel(false));
	}

	/**
	 * Responds with the result of a lease call. The call is interrupted if the client
	 * disconnects.
	 */
	Object answer(LeaseCalls.Pending pending) {
		return answer(pending, Function.identity());
	}

	/**
	 * Responds with the result of a lease call, transformed by the given function. The
	 * call is interrupted if the client disconnects.
	 */
	Object answer(LeaseCalls.Pending pending, Function<ResponseEntity<Object>, ResponseEntity<Object>> adapt) {
		Runnable forget = this.connections.add(this.http, pending::interrupt);
		CompletableFuture<ResponseEntity<Object>> adapted = pending.response()
			.whenComplete((response, failure) -> forget.run())
			.thenApply(adapt);
		return send(adapted, pending::interrupt);
	}

	/**
	 * Returns the response if it is available. Otherwise returns a {@link DeferredResult}
	 * for it, which runs the callback when the request ends.
	 */
	private static Object send(CompletableFuture<ResponseEntity<Object>> response, Runnable requestEnded) {
		if (response.isDone()) {
			return response.join();
		}
		DeferredResult<ResponseEntity<Object>> later = new DeferredResult<>(UNBOUNDED);
		later.onCompletion(requestEnded);
		CompletableFuture<?> unused = response.thenAccept(later::setResult);
		return later;
	}

}
