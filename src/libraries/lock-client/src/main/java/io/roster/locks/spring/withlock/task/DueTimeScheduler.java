package io.roster.locks.spring.withlock.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;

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
		// A queue is needed: with virtual threads, the scheduler requests the next time
		// before the current run begins.
		Queue<DueTime> dueTimes = new ConcurrentLinkedQueue<>();
		Schedule.Cron cron = new Schedule.Cron(trigger, getClock());
		LockedTask locked = this.tasks.schedule(task, cron, dueTimes::poll, this.scheduler);
		ScheduledFuture<?> future = this.scheduler.schedule(locked, (context) -> {
			Instant due = trigger.nextExecution(context);
			if (due != null) {
				dueTimes.add(cron.dueTime(due, context.getClock()));
			}
			return due;
		});
		locked.setFuture(future);
		return future;
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant start) {
		return submit(task, new Schedule.Once(), (work) -> this.scheduler.schedule(work, start));
	}

	/**
	 * Schedules a task with the given start and period, both unchanged. The runs of a
	 * locked task receive {@linkplain Schedule.FixedRate due times} that all instances
	 * share.
	 */
	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
		this.tasks.requireClaimableRate(task, period);
		return submit(task, new Schedule.FixedRate(start, period),
				(work) -> this.scheduler.scheduleAtFixedRate(work, start, period));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		this.tasks.requireClaimableRate(task, period);
		return submit(task, new Schedule.FixedRate(getClock().instant(), period),
				(work) -> this.scheduler.scheduleAtFixedRate(work, period));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
		return submit(task, new Schedule.FixedDelay(delay),
				(work) -> this.scheduler.scheduleWithFixedDelay(work, start, delay));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		return submit(task, new Schedule.FixedDelay(delay),
				(work) -> this.scheduler.scheduleWithFixedDelay(work, delay));
	}

	private ScheduledFuture<?> submit(Runnable task, Schedule schedule,
			Function<Runnable, ScheduledFuture<?>> submission) {
		if (!this.tasks.contains(task)) {
			return submission.apply(task);
		}
		AtomicLong runs = new AtomicLong();
		Supplier<@Nullable DueTime> dueTimes = () -> (schedule instanceof Schedule.FixedRate rate)
				? rate.dueTime(runs.getAndIncrement()) : null;
		LockedTask locked = this.tasks.schedule(task, schedule, dueTimes, this.scheduler);
		ScheduledFuture<?> future = submission.apply(locked);
		locked.setFuture(future);
		return future;
	}

}
