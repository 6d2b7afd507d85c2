package io.roster.locks.spring.withlock;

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
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Gives each run of a locked task its due time. All other tasks reach the application's
 * scheduler unchanged.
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

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		if (!(trigger instanceof CronTrigger) || !this.tasks.contains(task)) {
			return this.scheduler.schedule(task, trigger);
		}
		// With virtual threads, the scheduler asks for the next time before a run begins.
		Queue<DueTime> dueTimes = new ConcurrentLinkedQueue<>();
		LockedTask locked = new LockedTask(task, dueTimes::poll, this.scheduler);
		ScheduledFuture<?> schedule = this.scheduler.schedule(locked, (context) -> {
			Instant due = trigger.nextExecution(context);
			if (due != null) {
				Instant next = trigger.nextExecution(new SimpleTriggerContext(due, due, due));
				dueTimes.add(new DueTime(due, next, Duration.ZERO));
			}
			return due;
		});
		locked.setSchedule(schedule);
		return schedule;
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant start) {
		return submit(task, () -> null, (work) -> this.scheduler.schedule(work, start));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
		return submit(task, periods(start, period), (work) -> this.scheduler.scheduleAtFixedRate(work, start, period));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		return submit(task, periods(getClock().instant(), period),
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

	private ScheduledFuture<?> submit(Runnable task, Supplier<@Nullable DueTime> dueTimes,
			Function<Runnable, ScheduledFuture<?>> submission) {
		if (!this.tasks.contains(task)) {
			return submission.apply(task);
		}
		LockedTask locked = new LockedTask(task, dueTimes, this.scheduler);
		ScheduledFuture<?> schedule = submission.apply(locked);
		locked.setSchedule(schedule);
		return schedule;
	}

	/** Instances start at different times, so all count their periods from 1970. */
	private static Supplier<@Nullable DueTime> periods(Instant start, Duration period) {
		AtomicLong runs = new AtomicLong();
		return () -> {
			long number = Duration.between(Instant.EPOCH, start).dividedBy(period) + runs.getAndIncrement();
			Instant due = Instant.EPOCH.plus(period.multipliedBy(number));
			return new DueTime(due, due.plus(period), period);
		};
	}

}
