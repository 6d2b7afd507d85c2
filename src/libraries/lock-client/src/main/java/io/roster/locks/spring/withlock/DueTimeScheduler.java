package io.roster.locks.spring.withlock;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/** Passes tasks on to the application's scheduler, and gives each run its due time. */
public final class DueTimeScheduler implements TaskScheduler {

	private final TaskScheduler scheduler;

	public DueTimeScheduler(TaskScheduler scheduler) {
		this.scheduler = scheduler;
	}

	@Override
	public Clock getClock() {
		return this.scheduler.getClock();
	}

	/**
	 * With virtual threads, the scheduler asks for the next time before the run begins.
	 */
	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		Queue<Instant> due = new ConcurrentLinkedQueue<>();
		return this.scheduler.schedule(new Task(task, due::poll, Duration.ZERO), (context) -> {
			Instant next = trigger.nextExecution(context);
			Optional.ofNullable(next).ifPresent(due::add);
			return next;
		});
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant start) {
		return this.scheduler.schedule(withoutDueTime(task), start);
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
		return this.scheduler.scheduleAtFixedRate(atRate(task, start, period), start, period);
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		return this.scheduler.scheduleAtFixedRate(atRate(task, getClock().instant(), period), period);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
		return this.scheduler.scheduleWithFixedDelay(withoutDueTime(task), start, delay);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		return this.scheduler.scheduleWithFixedDelay(withoutDueTime(task), delay);
	}

	/** Instances start at different times, so all count their periods from 1970. */
	private static Task atRate(Runnable task, Instant start, Duration period) {
		AtomicLong periods = new AtomicLong(Duration.between(Instant.EPOCH, start).dividedBy(period));
		return new Task(task, () -> Instant.EPOCH.plus(period.multipliedBy(periods.getAndIncrement())), period);
	}

	private static Task withoutDueTime(Runnable task) {
		return new Task(task, () -> null, Duration.ZERO);
	}

	private record Task(Runnable work, Supplier<@Nullable Instant> due,
			Duration rate) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			new Occurrence(this.due.get(), this.rate).run(this.work);
		}

		@Override
		public @Nullable String getQualifier() {
			return (this.work instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
		}

		@Override
		public String toString() {
			return this.work.toString();
		}

	}

}
