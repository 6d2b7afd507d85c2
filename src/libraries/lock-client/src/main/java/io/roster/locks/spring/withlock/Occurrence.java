package io.roster.locks.spring.withlock;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import io.roster.locks.Mode;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.TaskClaims;
import io.roster.locks.spring.withlock.SkippedOccurrences.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a locked task in this instance, with all its attempts. Thread-safe.
 * <p>
 * If the lock service does not answer, the occurrence is postponed. The call returns
 * without running the method, which frees the scheduler's thread. When the lock service
 * answers, the scheduler calls the task again with the same occurrence.
 */
final class Occurrence {

	private static final Logger log = LoggerFactory.getLogger(Occurrence.class);

	/** How long the scheduler's thread waits for a claim. */
	private static final Duration CLAIM_WAIT = Duration.ofSeconds(1);

	private static final long POLL_MILLIS = 50;

	private final LockedTask task;

	/** {@code null} if instances have no time in common, as with a fixed delay. */
	private final @Nullable DueTime due;

	private volatile @Nullable Target target;

	/** Completes with whether this instance runs the occurrence. */
	private volatile @Nullable CompletableFuture<Boolean> decision;

	private volatile boolean isClaimed;

	private volatile boolean isPostponed;

	Occurrence(LockedTask task, @Nullable DueTime due) {
		this.task = task;
		this.due = due;
	}

	Duration rate() {
		return (this.due != null) ? this.due.rate() : Duration.ZERO;
	}

	/**
	 * Assigns the occurrence to the first method that is called.
	 * @return {@code false} for other methods, which the task calls in turn
	 */
	synchronized boolean bind(LockedMethod method, String beanName, List<String> locks, LockClient client,
			LockedTasks tasks) {
		if (this.target == null) {
			String claimName = tasks.claimName(method.method(), beanName, locks, rate());
			this.target = new Target(method, claimName, client, tasks.skipped());
		}
		return target().method().equals(method);
	}

	private Target target() {
		return Objects.requireNonNull(this.target);
	}

	/** Returns whether this instance runs the method now. Blocks for a second at most. */
	boolean claim() throws InterruptedException {
		CompletableFuture<Boolean> pending = this.decision;
		if (pending == null) {
			if (!needsClaim() && target().client().isReachable()) {
				return true;
			}
			pending = decideOn(this.task.background);
		}
		try {
			if (!await(pending, this.task.now().plus(CLAIM_WAIT))) {
				resumeAfter(pending);
				return false;
			}
			return pending.join();
		}
		catch (InterruptedException ex) {
			CompletableFuture<?> unused = pending.thenRun(() -> skip(Reason.STOPPED, "its thread was interrupted"));
			this.isPostponed = true;
			throw ex;
		}
		catch (CompletionException ex) {
			// A further attempt asks again.
			this.decision = null;
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/** Readers run in all instances. */
	private boolean needsClaim() {
		return this.due != null && target().method().mode() == Mode.EXCLUSIVE && !this.isClaimed;
	}

	private CompletableFuture<Boolean> decideOn(Executor executor) {
		CompletableFuture<Boolean> pending = CompletableFuture.supplyAsync(this::decide, executor);
		this.decision = pending;
		return pending;
	}

	private boolean decide() {
		LockClient client = target().client();
		try {
			if (!needsClaim()) {
				TaskClaims.awaitService(client, target().claimName(), this::isWanted);
				return true;
			}
			Instant instant = Objects.requireNonNull(this.due).instant();
			this.isClaimed = TaskClaims.claim(client, target().claimName(), instant, this::isWanted);
			return this.isClaimed;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CompletionException(ex);
		}
	}

	private boolean isWanted() {
		return !this.isPostponed || (this.task.isLatest(this) && !this.task.isCancelled());
	}

	/**
	 * Waits for an answer until a time of the scheduler's clock, but only while the lock
	 * service is reachable.
	 * @return whether the answer has arrived
	 */
	boolean await(CompletableFuture<?> answer, Instant deadline) throws InterruptedException {
		CountDownLatch answered = new CountDownLatch(1);
		CompletableFuture<?> unused = answer.whenComplete((result, failure) -> answered.countDown());
		while (target().client().isReachable() && this.task.now().isBefore(deadline)) {
			if (answered.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
				return true;
			}
		}
		return answer.isDone();
	}

	/** Postpones the occurrence after the request for its lock got no answer. */
	void postpone(Throwable cause) {
		log.warn("Task {} is postponed: {}", target().method(), cause.getMessage());
		// The pause prevents a busy loop if only the requests for the lock fail.
		resumeAfter(decideOn(CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, this.task.background)));
	}

	private void resumeAfter(CompletableFuture<Boolean> pending) {
		this.isPostponed = true;
		CompletableFuture<?> unused = pending.whenComplete((runsHere, failure) -> {
			// The resumed call throws a failure to the scheduler's error handler.
			if (failure != null || runsHere) {
				resume();
			}
		});
	}

	private void resume() {
		if (this.task.isCancelled()) {
			skip(Reason.STOPPED, "the task was cancelled");
		}
		else if (this.task.isLatest(this)) {
			try {
				this.task.resume(this);
			}
			catch (RejectedExecutionException ex) {
				skip(Reason.STOPPED, "the scheduler has rejected the run: " + ex.getMessage());
			}
		}
		else if (needsClaim()) {
			log.warn("Task {} could not claim the occurrence of {} before the next one was due", target().method(),
					Objects.requireNonNull(this.due).instant());
		}
		else {
			skip(Reason.LATE, "the next occurrence was due before the lock service answered");
		}
	}

	/** Reports that the method does not run, if this instance has the claim. */
	void skip(Reason reason, String detail) {
		if (this.isClaimed) {
			Instant instant = Objects.requireNonNull(this.due).instant();
			target().skipped().add(target().method().toString(), instant, reason, detail);
		}
	}

	/** Returns how long to keep a lock that is granted now. */
	Duration keepAtLeast() {
		Duration declared = target().method().keepAtLeast();
		return this.isClaimed ? Objects.requireNonNull(this.due).limit(declared, this.task.now()) : declared;
	}

	private record Target(LockedMethod method, String claimName, LockClient client, SkippedOccurrences skipped) {
	}

}
