package io.roster.locks.spring.withlock.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import io.roster.locks.client.TaskClaims;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A {@link TaskScheduler} decorator that wraps each {@code @WithLock} task in a
 * {@link LockedTask} and supplies the due time of each run. Only cron and fixed-rate
 * tasks have due times. Tasks without a lock, and tasks with a custom trigger, are passed
 * to the application's scheduler unchanged.
 */
final class DueTimeScheduler implements TaskScheduler {

	private final TaskScheduler scheduler;

	private final LockedTasks tasks;

	DueTimeScheduler(TaskScheduler scheduler, LockedTasks tasks) {
		this.scheduler = scheduler;
		this.tasks = tasks;
	}

	@Override
	public Clock getClock() {
		return this.scheduler.getClock();
	}

	/**
	 * Schedules a locked cron task as a {@link LockedTask}, whose runs receive the
	 * trigger's execution times as their due times. Any other task or trigger is passed
	 * to the scheduler unchanged.
	 */
	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		if (!(trigger instanceof CronTrigger) || !this.tasks.contains(task)) {
			return this.scheduler.schedule(task, trigger);
		}
		this.tasks.requireApplication(task);
		// A queue is needed: with virtual threads, the scheduler requests the next time
		// before the current run begins.
		Queue<DueTime> dueTimes = new ConcurrentLinkedQueue<>();
		LockedTask locked = new LockedTask(task, dueTimes::poll, this.scheduler);
		ScheduledFuture<?> schedule = this.scheduler.schedule(locked, (context) -> {
			Instant due = trigger.nextExecution(context);
			if (due != null) {
				Clock clock = context.getClock();
				Function<Instant, @Nullable Instant> nextStart = (end) -> nextExecution(trigger, clock, due, end);
				Instant next = nextStart.apply(due);
				Instant waitUntil = Objects.requireNonNullElse(next, due.plus(TaskClaims.RETENTION));
				dueTimes.add(new DueTime(due, next, Duration.ZERO, waitUntil, nextStart));
			}
			return due;
		});
		locked.setSchedule(schedule);
		return schedule;
	}

	/** A cron without a zone uses the zone of the clock. */
	private static @Nullable Instant nextExecution(Trigger trigger, Clock clock, Instant due, Instant end) {
		SimpleTriggerContext context = new SimpleTriggerContext(clock);
		context.update(due, due, end);
		return trigger.nextExecution(context);
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant start) {
		return submit(task, () -> null, (work) -> this.scheduler.schedule(work, start));
	}

	/**
	 * Schedules a task with the given start and period, both unchanged. The runs of a
	 * locked task receive {@linkplain #createFixedRateDueTimes due times} that all
	 * instances share.
	 */
	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
		this.tasks.requireClaimableRate(task, period);
		return submit(task, createFixedRateDueTimes(start, period),
				(work) -> this.scheduler.scheduleAtFixedRate(work, start, period));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		this.tasks.requireClaimableRate(task, period);
		return submit(task, createFixedRateDueTimes(getClock().instant(), period),
				(work) -> this.scheduler.scheduleAtFixedRate(work, period));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
		return submit(task, () -> null, (work) -> this.scheduler.scheduleWithFixedDelay(work, start, delay));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		return submit(task, () -> null, (work) -> this.scheduler.scheduleWithFixedDelay(work, delay));
	}

	/** The supplier returns {@code null} for a run that has no due time. */
	private ScheduledFuture<?> submit(Runnable task, Supplier<@Nullable DueTime> dueTimes,
			Function<Runnable, ScheduledFuture<?>> submission) {
		if (!this.tasks.contains(task)) {
			return submission.apply(task);
		}
		this.tasks.requireApplication(task);
		LockedTask locked = new LockedTask(task, dueTimes, this.scheduler);
		ScheduledFuture<?> schedule = submission.apply(locked);
		locked.setSchedule(schedule);
		return schedule;
	}

	/**
	 * Periods are counted from the epoch, so that instances agree on them even though
	 * they start at different times.
	 */
	private static Supplier<@Nullable DueTime> createFixedRateDueTimes(Instant start, Duration period) {
		AtomicLong runs = new AtomicLong();
		return () -> {
			long run = runs.getAndIncrement();
			long periodNumber = Duration.between(Instant.EPOCH, start).dividedBy(period) + run;
			Instant due = Instant.EPOCH.plus(period.multipliedBy(periodNumber));
			Instant nextStart = start.plus(period.multipliedBy(run + 1));
			return new DueTime(due, due.plus(period), period, nextStart, (_) -> nextStart);
		};
	}

}
