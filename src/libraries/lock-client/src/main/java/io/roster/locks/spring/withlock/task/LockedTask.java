package io.roster.locks.spring.withlock.task;

import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.roster.locks.client.thread.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;

/**
 * A wrapper around the runnable of a scheduled {@code @WithLock} method. Creates an
 * {@link Occurrence} each time the scheduler fires, and binds it to the running thread.
 * Only the latest occurrence can be pending, so nothing queues behind a run that hangs.
 */
final class LockedTask implements SchedulingAwareRunnable {

	private static final Logger log = LoggerFactory.getLogger(LockedTask.class);

	/**
	 * The executor on which occurrences wait for the lock service. Its single thread
	 * terminates after 10 seconds of idleness.
	 */
	final Executor claimExecutor = new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
			new DaemonThreads("roster-task-claims"));

	private final Runnable work;

	private final Schedule schedule;

	private final Supplier<@Nullable DueTime> dueTimes;

	private final TaskScheduler scheduler;

	private volatile @Nullable Occurrence latest;

	private volatile @Nullable Future<?> future;

	LockedTask(Runnable work, Schedule schedule, Supplier<@Nullable DueTime> dueTimes, TaskScheduler scheduler) {
		this.work = work;
		this.schedule = schedule;
		this.dueTimes = dueTimes;
		this.scheduler = scheduler;
	}

	Schedule schedule() {
		return this.schedule;
	}

	/** Stores the future that the scheduler has returned, which shows a cancellation. */
	void setFuture(@Nullable Future<?> future) {
		this.future = future;
	}

	@Override
	public void run() {
		Occurrence previous;
		Occurrence occurrence;
		synchronized (this) {
			previous = this.latest;
			occurrence = new Occurrence(this, this.dueTimes.get(), null);
			this.latest = occurrence;
		}
		if (previous != null) {
			previous.supersede();
		}
		CallOrigin.runWithOccurrence(occurrence, this.work);
	}

	/** Lets the scheduler run the task once more, as soon as it has a thread. */
	void offer(OfferedRun request) {
		try {
			submit(new Occurrence(this, null, request));
		}
		catch (RejectedExecutionException ex) {
			log.debug("The requested run of {} is left to other instances", this, ex);
		}
	}

	/** Lets the scheduler call the task for an occurrence, as soon as it has a thread. */
	void submit(Occurrence occurrence) {
		var _ = this.scheduler.schedule(new ExtraCall(this, occurrence), now());
	}

	/** Skips the latest occurrence if it is deferred, because the application stops. */
	void stop() {
		Occurrence occurrence = this.latest;
		if (occurrence != null) {
			occurrence.stop();
		}
	}

	boolean isCancelled() {
		Future<?> scheduled = this.future;
		return scheduled != null && scheduled.isCancelled();
	}

	/** Returns the current time according to the scheduler's clock. */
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

	private record ExtraCall(LockedTask task, Occurrence occurrence) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			CallOrigin.runWithOccurrence(this.occurrence, this.task.work);
		}

		@Override
		public @Nullable String getQualifier() {
			return this.task.getQualifier();
		}

	}

}
