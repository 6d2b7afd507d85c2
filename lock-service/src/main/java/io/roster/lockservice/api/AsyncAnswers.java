package io.roster.lockservice.api;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.lockservice.LockServiceProperties;
import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.http.stream.WaitingConnections;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Answers calls whose outcome is a future. They wait without a thread.
 * <p>
 * When the replica stops, all calls that wait for a lock are answered that they still
 * wait. Their nodes are kept, and the clients repeat the calls at another replica. This
 * comes before the graceful shutdown of the web server, which would wait for the calls.
 * If a client closes its connection, its call ends in the same way. The nodes of a call
 * that does not want to wait are deleted in both cases.
 */
@Component
@RequiredArgsConstructor
class AsyncAnswers implements SmartLifecycle {

	/** How much later than the locks this class ends a call that they do not answer. */
	private static final Duration GRACE = Duration.ofSeconds(10);

	private static final Duration LONGEST_STOP = Duration.ofSeconds(5);

	private final ZooKeeperLocks locks;

	private final OpenRequestLimit openRequests;

	private final WaitingConnections connections;

	private final LockServiceProperties properties;

	/** The acquires that go on without a thread. */
	private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();

	private volatile boolean running;

	private volatile boolean stopping;

	/**
	 * Answers a call.
	 * @param outcome how it ends
	 * @param toResponse what that looks like over HTTP
	 * @return the answer, or a {@link LaterAnswer}
	 * @throws RuntimeException the failure, if it has failed already
	 */
	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse) {
		return answer(outcome, toResponse, Duration.ZERO);
	}

	/** Likewise, where a call may take longer than others. */
	<T> Object answer(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse,
			Duration extraTime) {
		return outcome.isDone() ? immediate(outcome, toResponse) : deferred(outcome, toResponse, extraTime);
	}

	/**
	 * Answers a call that may wait for its locks.
	 * @param watch watches the client: takes what to do if it leaves, and gives what ends
	 * the watch
	 * @param request what it asks for
	 * @param toResponse what the result looks like over HTTP
	 * @param interrupted what the call is answered where it is to wait no longer
	 * @return the answer, or a {@link LaterAnswer}
	 */
	Object answer(UnaryOperator<Runnable> watch, AcquireRequest request,
			Function<AcquireResult, ResponseEntity<Object>> toResponse,
			Function<FindResult, ResponseEntity<Object>> interrupted) {
		CompletableFuture<AcquireResult> outcome = acquireWithinLimit(request);
		if (outcome.isDone()) {
			return immediate(outcome, toResponse);
		}
		Waiting call = new Waiting(outcome, deferred(outcome, toResponse, request.maxWait()),
				() -> this.locks.find(request.claim())
					.exceptionally((failure) -> new FindResult.Gone())
					.thenApply(interrupted));
		add(call, watch);
		return call.answer;
	}

	/** Watches the client of a request that Tomcat serves. */
	UnaryOperator<Runnable> watch(HttpServletRequest http) {
		return (clientLeft) -> this.connections.add(http, clientLeft);
	}

	/**
	 * Asks for locks. If the call wants to wait, it counts for the limit of calls that
	 * wait. At the limit, it still gets locks that are free.
	 * @param request what it asks for
	 * @return how it ends: with a {@link ProblemException} if it would have to wait, and
	 * too many wait already
	 */
	CompletableFuture<AcquireResult> acquireWithinLimit(AcquireRequest request) {
		if (request.maxWait().isZero()) {
			return this.locks.acquire(request);
		}
		try {
			return this.openRequests.admit(request.principal(), () -> this.locks.acquire(request));
		}
		catch (ProblemException tooMany) {
			return acquireIfFree(request, tooMany);
		}
	}

	private CompletableFuture<AcquireResult> acquireIfFree(AcquireRequest request, ProblemException tooMany) {
		CompletableFuture<AcquireResult> tried = this.locks.acquireIfFree(request);
		CompletableFuture<AcquireResult> outcome = tried.thenApply((result) -> {
			if (result instanceof AcquireResult.Refused || result instanceof AcquireResult.Waiting) {
				throw tooMany;
			}
			return result;
		});
		// If the client has gone, nobody needs the locks.
		CompletableFuture<?> unused = outcome.whenComplete((result, failure) -> tried.cancel(false));
		return outcome;
	}

	/** The answer to a call that has ended. */
	private static <T> ResponseEntity<Object> immediate(CompletableFuture<T> outcome,
			Function<T, ResponseEntity<Object>> toResponse) {
		try {
			return toResponse.apply(outcome.join());
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException failure) ? failure : ex;
		}
	}

	/**
	 * The answer to a call that goes on. Whatever comes first is the answer; when the
	 * call has ended, the outcome is cancelled.
	 * @param extraTime how much longer than others it may take
	 */
	private <T> LaterAnswer deferred(CompletableFuture<T> outcome, Function<T, ResponseEntity<Object>> toResponse,
			Duration extraTime) {
		LaterAnswer answer = new LaterAnswer(this.properties.answerWithin().plus(extraTime).plus(GRACE),
				() -> outcome.cancel(false));
		CompletableFuture<?> unused = outcome.thenApply(toResponse)
			.whenComplete((response, failure) -> settle(answer, response, failure));
		return answer;
	}

	private static void settle(LaterAnswer answer, @Nullable ResponseEntity<Object> response,
			@Nullable Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (cause instanceof CancellationException) {
			return;
		}
		if (cause != null) {
			answer.setErrorResult(cause);
		}
		else if (response != null) {
			answer.setResult(response);
		}
	}

	private void add(Waiting call, UnaryOperator<Runnable> watch) {
		this.waiting.add(call);
		Runnable interruption = () -> {
			CompletableFuture<?> unused = interrupt(call);
		};
		Runnable forget = watch.apply(interruption);
		CompletableFuture<?> unused = call.outcome.whenComplete((result, failure) -> {
			this.waiting.remove(call);
			forget.run();
		});
		if (this.stopping) {
			interruption.run();
		}
	}

	@Override
	public void start() {
		this.stopping = false;
		this.running = true;
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public void stop(Runnable callback) {
		this.stopping = true;
		this.running = false;
		CompletableFuture<?>[] answers = this.waiting.stream()
			.map(this::interrupt)
			.toArray(CompletableFuture<?>[]::new);
		CompletableFuture<?> unused = CompletableFuture.allOf(answers)
			.orTimeout(LONGEST_STOP.toMillis(), TimeUnit.MILLISECONDS)
			.whenComplete((done, failure) -> callback.run());
	}

	private CompletableFuture<?> interrupt(Waiting call) {
		if (!call.outcome.cancel(false)) {
			return CompletableFuture.completedFuture(null);
		}
		return call.interrupted.get().whenComplete((response, failure) -> settle(call.answer, response, failure));
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	// Before the web server's graceful shutdown, whose phase is 1024 lower.
	@Override
	public int getPhase() {
		return DEFAULT_PHASE;
	}

	/**
	 * A call that waits.
	 *
	 * @param outcome what it waits for
	 * @param answer sent when it is set
	 * @param interrupted what the call is answered when it is to wait no longer
	 */
	private record Waiting(CompletableFuture<AcquireResult> outcome, LaterAnswer answer,
			Supplier<CompletableFuture<ResponseEntity<Object>>> interrupted) {
	}

}
