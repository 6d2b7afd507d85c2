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

/** Lets Spring MVC send answers that come later. No thread waits for them. */
@Component
@RequiredArgsConstructor
class AsyncAnswers {

	/** {@link LeaseCalls} ends each call in time. */
	private static final long UNBOUNDED = 0;

	private final LeaseCalls calls;

	private final WaitingConnections connections;

	/** The request that is served just now: a proxy of Spring's. */
	private final HttpServletRequest http;

	/** Returns the answer, or a {@link DeferredResult} of it, as all methods here do. */
	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse) {
		return answer(outcome, toResponse, Duration.ZERO);
	}

	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse,
			Duration extraTime) {
		return send(this.calls.answer(outcome, toResponse, extraTime), () -> outcome.cancel(false));
	}

	Object answer(LeaseCalls.Pending pending) {
		return answer(pending, Function.identity());
	}

	Object answer(LeaseCalls.Pending pending, Function<ResponseEntity<Object>, ResponseEntity<Object>> adapt) {
		Runnable forget = this.connections.add(this.http, pending::interrupt);
		return send(pending.response().whenComplete((response, failure) -> forget.run()).thenApply(adapt),
				pending::interrupt);
	}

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
