package io.roster.locks.spring.withlock.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.roster.locks.client.LockUnavailableException;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.spring.withlock.task.SkippedOccurrences.Reason;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether and when this instance runs one occurrence of a locked task. A claimed
 * occurrence starts at most once, never after a later one has fired or been claimed, and
 * is recorded as skipped if it does not start. This class is thread-safe.
 * <p>
 * A call of the task passes {@link #claim()}, takes the lock, and passes
 * {@link #start()}. If the lock service does not answer or the lock is busy, the
 * occurrence is deferred: the call returns, which frees the scheduler's thread, and the
 * scheduler later calls the task again with the same occurrence. A requested run is never
 * deferred, and accepting it takes the place of the claim.
 */
public final class Occurrence {

	private static final Logger log = LoggerFactory.getLogger(Occurrence.class);

	/** The maximum time for which the scheduler's thread waits for a claim. */
	private static final Duration CLAIM_WAIT = Duration.ofSeconds(1);

	final LockedTask task;

	private final @Nullable DueTime due;

	private final @Nullable OfferedRun request;

	private volatile @Nullable Service service;

	// Everything below is guarded by this.

	/** Completes with whether this instance may go on to the lock. */
	private @Nullable CompletableFuture<Boolean> decision;

	private @Nullable CompletableFuture<?> lockWait;

	private boolean isClaimed;

	private boolean wasDeferred;

	private boolean isSuperseded;

	private boolean hasStarted;

	/** Why the occurrence can never start. A claim may still succeed afterwards. */
	private @Nullable Skip dropped;

	private boolean isSkipRecorded;

	Occurrence(LockedTask task, @Nullable DueTime due, @Nullable OfferedRun request) {
		this.task = task;
		this.due = due;
		this.request = request;
	}

	/** Returns the due time, or {@code null} if the instances have no common one. */
	@Nullable DueTime due() {
		return this.due;
	}

	@Nullable OfferedRun request() {
		return this.request;
	}

	public boolean canBeDeferred() {
		return this.request == null;
	}

	/** Returns the service, which the first call of the task creates. */
	synchronized <S extends Service> S bind(Class<S> type, Supplier<S> factory) {
		if (this.service == null) {
			this.service = factory.get();
		}
		return type.cast(service());
	}

	private Service service() {
		return Objects.requireNonNull(this.service);
	}

	synchronized boolean isClaimed() {
		return this.isClaimed;
	}

	/**
	 * Claims the occurrence if a claim is needed. Defers it if the lock service does not
	 * answer within one second, or is unreachable. Later calls reuse the decision, except
	 * that a failure is thrown and discarded, so that a retry sends a new request.
	 * @return whether the call goes on to the lock
	 * @throws InterruptedException if the thread is interrupted. The flag remains set
	 */
	public boolean claim() throws InterruptedException {
		dropIfSuperseded();
		CompletableFuture<Boolean> pending = decide();
		try {
			if (canBeDeferred() && !pending.isDone()
					&& !service().awaitWhileReachable(pending, this.task.now().plus(CLAIM_WAIT))) {
				resumeAfter(pending);
				return false;
			}
			return pending.get() && !isDropped();
		}
		catch (InterruptedException ex) {
			drop(Reason.STOPPED, "its thread was interrupted");
			// Restore the flag, because the proxy wraps an undeclared exception.
			Thread.currentThread().interrupt();
			throw ex;
		}
		catch (ExecutionException ex) {
			synchronized (this) {
				this.decision = null;
			}
			if (isDropped()) {
				return false;
			}
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : new CompletionException(ex.getCause());
		}
	}

	private synchronized CompletableFuture<Boolean> decide() {
		if (this.hasStarted || isDropped()) {
			return CompletableFuture.completedFuture(this.hasStarted);
		}
		if (this.decision == null) {
			if (service().needsClaim() && !this.isClaimed) {
				this.decision = service().claim(this::isWanted).thenApply(this::onClaimed);
			}
			else if (service().isReachable() || !canBeDeferred()) {
				return CompletableFuture.completedFuture(true);
			}
			else {
				this.decision = service().awaitAnswer(Duration.ZERO, this::isWanted);
			}
		}
		return this.decision;
	}

	private synchronized boolean onClaimed(boolean hasWon) {
		this.isClaimed = hasWon;
		if (this.dropped != null) {
			skip(this.dropped.reason(), this.dropped.detail());
		}
		return hasWon;
	}

	private synchronized boolean isWanted() {
		return !isDropped() && !(this.wasDeferred && this.task.isCancelled());
	}

	private synchronized boolean isDropped() {
		return this.dropped != null;
	}

	/**
	 * Starts the occurrence, whose call holds the lock. If the start is delayed, first
	 * asks the lock service whether another instance has claimed a later occurrence.
	 * @return a future that completes with whether the method runs
	 */
	public CompletableFuture<Boolean> start() {
		if (!mayBeOvertaken()) {
			return CompletableFuture.completedFuture(markStarted());
		}
		return service().isOvertaken().thenApply((isOvertaken) -> {
			if (isOvertaken) {
				drop(Reason.LATE, "a later occurrence was claimed before this one could start");
			}
			return markStarted();
		});
	}

	private synchronized boolean mayBeOvertaken() {
		if (this.due == null || !this.isClaimed || this.hasStarted || isDropped()) {
			return false;
		}
		return this.wasDeferred || !this.task.now().isBefore(service().nextClaimAfter(this.due));
	}

	private synchronized boolean markStarted() {
		this.hasStarted = !isDropped();
		return this.hasStarted;
	}

	/**
	 * Defers the occurrence until the lock service answers again, after a request under
	 * way has received no answer.
	 * @return {@code false} if the occurrence cannot be deferred
	 */
	public boolean postpone(Throwable cause) {
		if (!canBeDeferred()) {
			return false;
		}
		log.warn("Task {} is postponed: {}", this.task, cause.getMessage());
		// The pause prevents a busy loop if only the requests for the lock fail.
		CompletableFuture<Boolean> answered = service().awaitAnswer(Duration.ofSeconds(1), this::isWanted);
		synchronized (this) {
			this.decision = answered;
			this.lockWait = null;
		}
		resumeAfter(answered);
		return true;
	}

	/**
	 * Defers the occurrence until its lock is free.
	 * @param wait completes with whether the lock was granted. Cancelling it ends the
	 * wait
	 */
	void resumeAfterWait(CompletableFuture<Boolean> wait) {
		synchronized (this) {
			this.lockWait = wait;
		}
		defer();
		if (isDropped()) {
			wait.cancel(true);
		}
		var _ = wait.whenComplete((isGranted, failure) -> {
			if (failure != null) {
				onWaitFailed(failure);
			}
			else if (isGranted) {
				resume();
			}
			else {
				drop(Reason.BUSY, "its lock was held by the same task, or until the next occurrence was due");
			}
		});
	}

	private void onWaitFailed(Throwable failure) {
		switch (failure) {
			case LockUnavailableException _ -> postpone(failure);
			// A CancellationException is one too.
			case IllegalStateException _ -> drop(Reason.STOPPED, failure.toString());
			default -> drop(RunRecord.isPaused(failure) ? Reason.PAUSED : Reason.FAILED, failure.toString());
		}
	}

	private void resumeAfter(CompletableFuture<Boolean> pending) {
		defer();
		var _ = pending.whenComplete((runsHere, failure) -> {
			if (failure != null && isDropped() && !isClaimed() && this.due != null) {
				log.warn("Task {} could not claim the occurrence of {} in time", this.task, this.due.instant());
			}
			// After a failure, the next call throws it to the scheduler's error handler.
			if (failure != null || runsHere) {
				resume();
			}
		});
	}

	private void defer() {
		synchronized (this) {
			this.wasDeferred = true;
		}
		dropIfSuperseded();
	}

	private void resume() {
		if (this.task.isCancelled()) {
			drop(Reason.STOPPED, "the task was cancelled");
		}
		if (isDropped()) {
			return;
		}
		try {
			this.task.submit(this);
		}
		catch (RejectedExecutionException ex) {
			drop(Reason.STOPPED, "the scheduler has rejected the run: " + ex.getMessage());
		}
	}

	/** Gives way to the next occurrence, which has fired. */
	void supersede() {
		synchronized (this) {
			this.isSuperseded = true;
		}
		dropIfSuperseded();
	}

	/** Without a claim, a call that is under way goes on, as it would without Roster. */
	private void dropIfSuperseded() {
		boolean isWaiting;
		synchronized (this) {
			boolean needsClaim = this.service != null && service().needsClaim();
			if (!this.isSuperseded || !(needsClaim || this.wasDeferred)) {
				return;
			}
			isWaiting = this.lockWait != null && !this.lockWait.isDone();
		}
		if (isWaiting) {
			drop(Reason.BUSY, "its lock was held until the next occurrence was due");
		}
		else {
			drop(Reason.LATE, "the next occurrence was due before this one could start");
		}
	}

	/** Drops the occurrence if it is deferred, because the scheduler will not call it. */
	void stop() {
		synchronized (this) {
			if (!this.wasDeferred) {
				return;
			}
		}
		drop(Reason.STOPPED, "the application is stopping");
	}

	private void drop(Reason reason, String detail) {
		CompletableFuture<?> wait;
		synchronized (this) {
			if (this.hasStarted || isDropped()) {
				return;
			}
			this.dropped = new Skip(reason, detail);
			skip(reason, detail);
			wait = this.lockWait;
		}
		if (wait != null) {
			wait.cancel(true);
			service().releaseGrant();
		}
	}

	/**
	 * Records that a call has not run the method, once, and only if this instance is
	 * responsible for the occurrence or the task is paused. A retry may still run it.
	 */
	public synchronized void skip(Reason reason, String detail) {
		boolean isWorthRecording = this.isClaimed || reason == Reason.PAUSED;
		if (isWorthRecording && !this.hasStarted && !this.isSkipRecorded) {
			this.isSkipRecorded = true;
			service().recordSkip(reason, detail);
		}
	}

	private record Skip(Reason reason, String detail) {
	}

	/** The calls of an occurrence to the lock service. Only one method blocks. */
	interface Service {

		boolean needsClaim();

		boolean isReachable();

		/** Claims the occurrence, and retries for as long as it is wanted. */
		CompletableFuture<Boolean> claim(BooleanSupplier isWanted);

		/** Completes with {@code true} once the lock service answers, after a pause. */
		CompletableFuture<Boolean> awaitAnswer(Duration pause, BooleanSupplier isWanted);

		/** Returns the time from which other instances may claim a later occurrence. */
		Instant nextClaimAfter(DueTime due);

		/** Completes with whether a later occurrence has been claimed. */
		CompletableFuture<Boolean> isOvertaken();

		/**
		 * Blocks until the future completes, the deadline passes on the scheduler's
		 * clock, or the lock service becomes unreachable.
		 * @return whether the future has completed
		 */
		boolean awaitWhileReachable(CompletableFuture<?> future, Instant deadline) throws InterruptedException;

		/** Releases a lock that was granted after a wait, unless a call has taken it. */
		void releaseGrant();

		void recordSkip(Reason reason, String detail);

	}

}
