package io.roster.locks.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends calls to the replicas of a lock service, with failover. Any replica can serve any
 * lease, and every call may be repeated safely. A call that receives no response or a
 * server error is therefore retried at the next replica, until a deadline is reached.
 */
final class Replicas {

	private static final Logger log = LoggerFactory.getLogger(Replicas.class);

	private final List<Replica> replicas;

	private final LongSupplier ticker;

	private final Executor threads;

	// The index of the replica to try first, modulo the number of replicas. This is the
	// replica that responded last.
	private final AtomicInteger current = new AtomicInteger();

	private final AtomicBoolean reachable = new AtomicBoolean(true);

	/**
	 * Creates an instance for the given replicas.
	 * @param replicas the replicas of one lock service
	 * @param ticker the source of monotonic time, in nanoseconds
	 * @param threads the executor for retries; must not be an executor of the
	 * application, which may be busy
	 */
	Replicas(List<Replica> replicas, LongSupplier ticker, Executor threads) {
		this.replicas = replicas;
		this.ticker = ticker;
		this.threads = threads;
	}

	/**
	 * Sends a call, retrying until a replica responds or the deadline is reached.
	 * @param call supplies the request for each attempt
	 * @param giveUpAt the ticker value after which no further attempt starts
	 * @return a future that completes with the response, or fails with a
	 * {@link LockUnavailableException}. Cancelling the future stops further attempts
	 */
	CompletableFuture<Answer> send(Supplier<Request> call, long giveUpAt) {
		Caller caller = new Caller();
		attempt(new Attempt(call, giveUpAt, 0, caller));
		return caller;
	}

	/**
	 * Returns whether the service is considered reachable. The result is {@code false}
	 * from the time a call has failed at all replicas in turn until the next response.
	 */
	boolean reachable() {
		return this.reachable.get();
	}

	/**
	 * Closes the WebSocket connections. Any remaining calls are sent over HTTP.
	 */
	void close() {
		this.replicas.forEach(Replica::close);
	}

	/**
	 * Runs an attempt, unless the call is already done. If the bearer token is
	 * temporarily unavailable, retries after a delay while time remains. Any other
	 * exception fails the call.
	 */
	private void attempt(Attempt attempt) {
		if (attempt.caller.isDone()) {
			return;
		}
		try {
			exchange(attempt);
		}
		catch (LockUnavailableException ex) {
			// The request could not be prepared, which may be temporary.
			if (!later(attempt, Backoff.afterRound(attempt.number, 0))) {
				attempt.caller.completeExceptionally(ex);
			}
		}
		catch (RuntimeException | Error ex) {
			attempt.caller.completeExceptionally(ex);
		}
	}

	/**
	 * Builds the request of an attempt, sends it to the current replica, and handles the
	 * result asynchronously.
	 */
	private void exchange(Attempt attempt) {
		int index = this.current.get();
		Replica replica = this.replicas.get(Math.floorMod(index, this.replicas.size()));
		Asked asked = new Asked(attempt, index, replica, attempt.call.get());
		CompletableFuture<?> unused = asked.replica.send(asked.request, attempt.caller)
			.whenComplete((answer, failure) -> {
				try {
					settle(asked, answer, failure);
				}
				catch (RuntimeException | Error ex) {
					attempt.caller.completeExceptionally(ex);
				}
			});
	}

	/**
	 * Handles the result of an attempt. An I/O error, a timeout, a server error or an
	 * empty response causes a failover, and any other exception fails the call. All other
	 * responses mark the service as reachable and complete the call, except that a
	 * temporary 429 response is retried while time remains.
	 */
	private void settle(Asked asked, @Nullable Answer answer, @Nullable Throwable failure) {
		if (answer == null) {
			Throwable cause = cause(Objects.requireNonNull(failure));
			if (cause instanceof IOException || cause instanceof TimeoutException) {
				failed(asked, "gave no answer (" + describe(cause) + ")", cause, 0);
			}
			else {
				asked.attempt.caller.completeExceptionally(cause);
			}
			return;
		}
		if (answer.isOutage() || answer.isEmpty()) {
			String suffix = answer.isEmpty() ? " without a body" : "";
			failed(asked, "answered " + answer.status() + suffix, null, answer.retryAfter());
			return;
		}
		if (this.reachable.compareAndSet(false, true)) {
			log.info("The lock service answers again, at {}", asked.replica.url().getAuthority());
		}
		if (answer.isLater()) {
			boolean retryScheduled = again(asked, answer.retryAfter());
			if (retryScheduled) {
				return;
			}
		}
		asked.attempt.caller.complete(answer);
	}

	/**
	 * Returns the cause of a {@link CompletionException}, or otherwise the given
	 * exception itself.
	 */
	static Throwable cause(Throwable failure) {
		if (failure instanceof CompletionException && failure.getCause() != null) {
			return failure.getCause();
		}
		return failure;
	}

	/**
	 * Describes a failure for use in messages. An unresolvable host is described
	 * explicitly, because the exception of the JDK's HTTP client has no message in that
	 * case.
	 */
	static String describe(Throwable failure) {
		if (failure.getCause() instanceof UnresolvedAddressException) {
			return "the name of its host cannot be resolved";
		}
		return failure.toString();
	}

	/**
	 * Handles a failed attempt by retrying at the next replica, or by failing the call
	 * with a {@link LockUnavailableException} if no time remains. Marks the service as
	 * unreachable, and logs this once, when the call has completed a round of all
	 * replicas.
	 */
	private void failed(Asked asked, String what, @Nullable Throwable cause, int retryAfter) {
		Attempt attempt = asked.attempt;
		if (attempt.caller.isDone()) {
			return;
		}
		int next = attempt.number + 1;
		boolean roundDone = next % this.replicas.size() == 0;
		if (roundDone && this.reachable.compareAndSet(true, false)) {
			log.warn("No replica of the lock service answers: {} {}", asked.replica.url().getAuthority(), what);
		}
		if (!again(asked, retryAfter)) {
			attempt.caller.completeExceptionally(new LockUnavailableException(
					"no replica of the lock service answered %s in time; after %d attempts %s%s %s%s".formatted(
							asked.request.method(), next, asked.replica.url(), asked.request.path(), what,
							advice(asked.replica.url(), cause)),
					cause));
		}
	}

	/**
	 * Returns a configuration hint for an error message if connecting to the default URL
	 * failed, and an empty string otherwise. The default URL refers to a standalone lock
	 * service, whereas {@code roster.jar} listens on a different port.
	 */
	static String advice(URI url, @Nullable Throwable cause) {
		boolean isDefaultUrl = url.toString().equals("http://127.0.0.1:8770");
		if (isDefaultUrl && cause instanceof ConnectException) {
			return ". For roster.jar, set roster.locks.client.urls=http://127.0.0.1:8760";
		}
		return "";
	}

	/**
	 * Switches to the next replica and schedules a retry, with a backoff delay if all
	 * replicas have been tried.
	 * @return {@code false} if no time remains for a retry
	 */
	private boolean again(Asked asked, int retryAfter) {
		// If many calls fail at the same replica, only the first advances the shared
		// index.
		this.current.compareAndSet(asked.index, asked.index + 1);
		int next = asked.attempt.number + 1;
		boolean roundDone = next % this.replicas.size() == 0;
		Duration delay = Duration.ZERO;
		if (roundDone) {
			int round = next / this.replicas.size() - 1;
			delay = Backoff.afterRound(round, retryAfter);
		}
		return later(asked.attempt, delay);
	}

	/**
	 * Schedules the next attempt after the given delay, unless the deadline of the call
	 * is reached by then.
	 * @return whether the attempt was scheduled
	 */
	private boolean later(Attempt attempt, Duration pause) {
		if (this.ticker.getAsLong() + pause.toNanos() - attempt.giveUpAt >= 0) {
			return false;
		}
		Executor later = CompletableFuture.delayedExecutor(pause.toNanos(), TimeUnit.NANOSECONDS, this.threads);
		later.execute(() -> attempt(new Attempt(attempt.call, attempt.giveUpAt, attempt.number + 1, attempt.caller)));
		return true;
	}

	/**
	 * One attempt of a call. Attempts are numbered from zero.
	 */
	private record Attempt(Supplier<Request> call, long giveUpAt, int number, Caller caller) {
	}

	/**
	 * An attempt together with its request and the replica that the request was sent to.
	 */
	private record Asked(Attempt attempt, int index, Replica replica, Request request) {
	}

	/**
	 * The future for the response to a call, across all attempts. Completing or
	 * cancelling this future cancels the HTTP exchange in flight.
	 */
	static final class Caller extends CompletableFuture<Answer> {

		private volatile Future<?> exchange = CompletableFuture.completedFuture(null);

		Caller() {
			// Register one callback for all attempts, because a future retains its
			// callbacks until it completes.
			CompletableFuture<?> unused = whenComplete((answer, failure) -> this.exchange.cancel(true));
		}

		/**
		 * Registers the exchange in flight, and cancels it immediately if this future is
		 * already done.
		 */
		void begins(Future<?> next) {
			this.exchange = next;
			if (isDone()) {
				next.cancel(true);
			}
		}

	}

}
