package io.roster.locks.spring.withlock.task;

import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

import io.roster.locks.client.thread.DaemonThreads;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;

/**
 * A wrapper around the runnable of a scheduled {@code @WithLock} method. Creates an
 * {@link Occurrence} for each run and binds it to the running thread.
 */
final class LockedTask implements SchedulingAwareRunnable {

	/**
	 * The executor on which occurrences wait for the lock service. Its single thread
	 * terminates after 10 seconds of idleness.
	 */
	final Executor claimExecutor;

	private final Runnable work;

	private final Supplier<@Nullable DueTime> dueTimes;

	private final TaskScheduler scheduler;

	/**
	 * The lock that prevents a resumed run, which takes the write lock, from overlapping
	 * any other run. Regular runs take the read lock, so the scheduler decides whether
	 * they overlap.
	 */
	private final ReadWriteLock runLock = new ReentrantReadWriteLock();

	private volatile @Nullable Occurrence latestOccurrence;

	private volatile @Nullable Future<?> schedule;

	LockedTask(Runnable work, Supplier<@Nullable DueTime> dueTimes, TaskScheduler scheduler) {
		this.work = work;
		this.dueTimes = dueTimes;
		this.scheduler = scheduler;
		this.claimExecutor = new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
				new DaemonThreads("roster-task-claims"));
	}

	/**
	 * Stores the future that the scheduler returned for this task, which is used to
	 * detect cancellation.
	 */
	void setSchedule(@Nullable Future<?> schedule) {
		this.schedule = schedule;
	}

	@Override
	public void run() {
		Occurrence occurrence = new Occurrence(this, this.dueTimes.get());
		Occurrence previous = this.latestOccurrence;
		this.latestOccurrence = occurrence;
		if (previous != null) {
			previous.stopWaiting();
		}
		runUnderLock(this.runLock.readLock(), () -> CallOrigin.runWithOccurrence(occurrence, this.work));
	}

	/**
	 * Submits a postponed occurrence to the task's scheduler for immediate execution.
	 */
	void resume(Occurrence occurrence) {
		var _ = this.scheduler.schedule(new ResumedRun(occurrence), now());
	}

	private static void runUnderLock(Lock lock, Runnable action) {
		lock.lock();
		try {
			action.run();
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Returns whether no newer occurrence of this task has started since the given
	 * occurrence.
	 */
	boolean isLatest(Occurrence occurrence) {
		return occurrence.equals(this.latestOccurrence);
	}

	/**
	 * Returns whether the future passed to {@link #setSchedule} has been cancelled, or
	 * {@code false} if there is none.
	 */
	boolean isCancelled() {
		Future<?> scheduledFuture = this.schedule;
		return scheduledFuture != null && scheduledFuture.isCancelled();
	}

	/**
	 * Returns the current time according to the scheduler's clock.
	 */
	Instant now() {
		return this.scheduler.getClock().instant();
	}

	@Override
	public @Nullable String getQualifier() {
		return (this.work instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
	}

	@Override
	public String toString() {
		return this.work.toString();
	}

	/**
	 * Runs the task for a postponed occurrence, while no other run of the task is in
	 * progress.
	 */
	private final class ResumedRun implements SchedulingAwareRunnable {

		private final Occurrence occurrence;

		ResumedRun(Occurrence occurrence) {
			this.occurrence = occurrence;
		}

		@Override
		public void run() {
			runUnderLock(LockedTask.this.runLock.writeLock(),
					() -> CallOrigin.runWithOccurrence(this.occurrence, LockedTask.this.work));
		}

		@Override
		public @Nullable String getQualifier() {
			return LockedTask.this.getQualifier();
		}

	}

}
