package io.roster.locks.spring.withlock.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.locks.client.task.TaskClaims;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * One {@code @Scheduled} annotation of a task. Its due times follow from the clock alone,
 * so they advance even while the scheduler's thread hangs.
 */
sealed interface Schedule {

	/** Returns a text that is the same in all instances. */
	String text();

	/** Returns the first due time after the given time, if there is one. */
	default @Nullable Instant dueAfter(Instant time) {
		return null;
	}

	/** Returns when this instance next fires the task, if that is known. */
	default @Nullable Instant startAfter(Instant time) {
		return dueAfter(time);
	}

	/** Returns the last two due times, or fewer, since the task was scheduled. */
	default List<Instant> passedDueTimes(Instant now) {
		return List.of();
	}

	/** A task with only an initial delay. */
	record Once() implements Schedule {

		@Override
		public String text() {
			return "once";
		}

	}

	record FixedDelay(Duration delay) implements Schedule {

		@Override
		public String text() {
			return "fixedDelay " + this.delay;
		}

	}

	/**
	 * Periods are counted from the epoch, so that instances agree on them even though
	 * they start at different times.
	 */
	record FixedRate(Instant start, Duration rate) implements Schedule {

		@Override
		public String text() {
			return "fixedRate " + this.rate;
		}

		/** Returns the due time of a run, counted from zero. */
		DueTime dueTime(long run) {
			Instant due = periodOf(this.start).plus(this.rate.multipliedBy(run));
			Instant nextStart = this.start.plus(this.rate.multipliedBy(run + 1));
			return new DueTime(due, due.plus(this.rate), this.rate, nextStart, (_) -> nextStart);
		}

		@Override
		public Instant dueAfter(Instant time) {
			Instant first = periodOf(this.start);
			return time.isBefore(first) ? first : periodOf(time).plus(this.rate);
		}

		@Override
		public Instant startAfter(Instant time) {
			if (time.isBefore(this.start)) {
				return this.start;
			}
			return this.start.plus(this.rate.multipliedBy(Duration.between(this.start, time).dividedBy(this.rate) + 1));
		}

		@Override
		public List<Instant> passedDueTimes(Instant now) {
			Instant last = periodOf(now);
			return Stream.of(last.minus(this.rate), last).filter((due) -> !due.isBefore(periodOf(this.start))).toList();
		}

		private Instant periodOf(Instant time) {
			return Instant.EPOCH
				.plus(this.rate.multipliedBy(Duration.between(Instant.EPOCH, time).dividedBy(this.rate)));
		}

	}

	final class Cron implements Schedule {

		private final Trigger trigger;

		/** A cron without a zone uses the zone of the clock. */
		private volatile Clock clock;

		private final Instant scheduledAt;

		private List<Instant> passed = List.of();

		Cron(Trigger trigger, Clock clock) {
			this.trigger = trigger;
			this.clock = clock;
			this.scheduledAt = clock.instant();
		}

		@Override
		public String text() {
			return this.trigger.toString();
		}

		/**
		 * Describes a time that the trigger has returned.
		 * @param triggerClock the clock of the scheduler that runs the task. For a task
		 * with a qualifier, it is unknown until then
		 */
		DueTime dueTime(Instant due, Clock triggerClock) {
			this.clock = triggerClock;
			Instant next = dueAfter(due);
			Instant waitUntil = Objects.requireNonNullElse(next, due.plus(TaskClaims.RETENTION));
			return new DueTime(due, next, Duration.ZERO, waitUntil, (end) -> dueAfter(end.isAfter(due) ? end : due));
		}

		@Override
		public @Nullable Instant dueAfter(Instant time) {
			SimpleTriggerContext context = new SimpleTriggerContext(this.clock);
			context.update(time, time, time);
			return this.trigger.nextExecution(context);
		}

		@Override
		public synchronized List<Instant> passedDueTimes(Instant now) {
			Instant due = dueAfter(this.passed.isEmpty() ? this.scheduledAt : this.passed.getLast());
			while (due != null && !due.isAfter(now)) {
				this.passed = this.passed.isEmpty() ? List.of(due) : List.of(this.passed.getLast(), due);
				due = dueAfter(due);
			}
			return this.passed;
		}

	}

}
