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
 * The replicas of one lock service, any of which serves any lease. A call that got no
 * answer, or a server's error, goes to the next replica, again and again within a bound:
 * every call of the service may be repeated.
 */
final class Replicas {

	private static final Logger log = LoggerFactory.getLogger(Replicas.class);

	private final List<Replica> replicas;

	private final LongSupplier ticker;

	private final Executor threads;

	// The replica that answered last is asked first.
	private final AtomicInteger current = new AtomicInteger();

	private final AtomicBoolean reachable = new AtomicBoolean(true);

	/**
	 * The replicas of one service.
	 * @param replicas the replicas
	 * @param ticker the time
	 * @param threads make further attempts; none of the application's, which may be busy
	 */
	Replicas(List<Replica> replicas, LongSupplier ticker, Executor threads) {
		this.replicas = replicas;
		this.ticker = ticker;
		this.threads = threads;
	}

	/**
	 * Sends a call until it is answered.
	 * @param call makes the request of each attempt
	 * @param giveUpAt the ticker after which no further attempt starts
	 * @return completes with the answer, or with {@link LockUnavailableException}; once
	 * it is cancelled no further attempt starts
	 */
	CompletableFuture<Answer> send(Supplier<Request> call, long giveUpAt) {
		Caller caller = new Caller();
		attempt(new Attempt(call, giveUpAt, 0, caller));
		return caller;
	}

	/**
	 * Whether a replica has answered since all of them, in turn, did not.
	 */
	boolean reachable() {
		return this.reachable.get();
	}

	/** Closes the connections. What is still to be sent goes by HTTP. */
	void close() {
		this.replicas.forEach(Replica::close);
	}

	private void attempt(Attempt attempt) {
		if (attempt.caller.isDone()) {
			return;
		}
		try {
			exchange(attempt);
		}
		catch (LockUnavailableException ex) {
			// There was no request to send, and may be one soon.
			if (!later(attempt, Backoff.afterRound(attempt.number, 0))) {
				attempt.caller.completeExceptionally(ex);
			}
		}
		catch (RuntimeException | Error ex) {
			attempt.caller.completeExceptionally(ex);
		}
	}

	private void exchange(Attempt attempt) {
		int index = this.current.get();
		Asked asked = new Asked(attempt, index, this.replicas.get(Math.floorMod(index, this.replicas.size())),
				attempt.call.get());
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
			failed(asked, "answered " + answer.status() + (answer.isEmpty() ? " without a body" : ""), null,
					answer.retryAfter());
			return;
		}
		if (this.reachable.compareAndSet(false, true)) {
			log.info("The lock service answers again, at {}", asked.replica.url().getAuthority());
		}
		if (!answer.isLater() || !again(asked, answer.retryAfter())) {
			asked.attempt.caller.complete(answer);
		}
	}

	static Throwable cause(Throwable failure) {
		return (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure;
	}

	/** The exception of Java's HTTP client for an unknown host has no message. */
	static String describe(Throwable failure) {
		return (failure.getCause() instanceof UnresolvedAddressException) ? "the name of its host cannot be resolved"
				: failure.toString();
	}

	private void failed(Asked asked, String what, @Nullable Throwable cause, int retryAfter) {
		Attempt attempt = asked.attempt;
		if (attempt.caller.isDone()) {
			return;
		}
		int next = attempt.number + 1;
		if (next % this.replicas.size() == 0 && this.reachable.compareAndSet(true, false)) {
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

	/** The default address is that of a separate lock service. */
	static String advice(URI url, @Nullable Throwable cause) {
		return (url.toString().equals("http://127.0.0.1:8770") && cause instanceof ConnectException)
				? ". For roster.jar, set roster.locks.client.urls=http://127.0.0.1:8760" : "";
	}

	/** Asks the next replica, after a pause if all were asked. */
	private boolean again(Asked asked, int retryAfter) {
		// Of many calls that fail at one replica, one moves all to the next.
		this.current.compareAndSet(asked.index, asked.index + 1);
		int next = asked.attempt.number + 1;
		boolean roundDone = next % this.replicas.size() == 0;
		return later(asked.attempt,
				roundDone ? Backoff.afterRound(next / this.replicas.size() - 1, retryAfter) : Duration.ZERO);
	}

	/** Makes the next attempt after a pause, unless that is too late. */
	private boolean later(Attempt attempt, Duration pause) {
		if (this.ticker.getAsLong() + pause.toNanos() - attempt.giveUpAt >= 0) {
			return false;
		}
		Executor later = CompletableFuture.delayedExecutor(pause.toNanos(), TimeUnit.NANOSECONDS, this.threads);
		later.execute(() -> attempt(new Attempt(attempt.call, attempt.giveUpAt, attempt.number + 1, attempt.caller)));
		return true;
	}

	private record Attempt(Supplier<Request> call, long giveUpAt, int number, Caller caller) {
	}

	private record Asked(Attempt attempt, int index, Replica replica, Request request) {
	}

	/**
	 * The answer that a caller waits for, through all attempts. If the caller gives up,
	 * the exchange that is under way ends.
	 */
	static final class Caller extends CompletableFuture<Answer> {

		private volatile Future<?> exchange = CompletableFuture.completedFuture(null);

		Caller() {
			// Once for all attempts: a future keeps what listens to it until it is done.
			CompletableFuture<?> unused = whenComplete((answer, failure) -> this.exchange.cancel(true));
		}

		void begins(Future<?> next) {
			this.exchange = next;
			if (isDone()) {
				next.cancel(true);
			}
		}

	}

}
