package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The rule for a task that is not getting done: an occurrence has been missed, and
 * nothing has succeeded for one period plus a minute.
 *
 * @param report what a running instance says about the task
 * @param history the runs of the task, including those that still run
 * @param scheduleSince the first report of the task's schedule
 * @param pause the task's last pause, if any
 */
record MissedRule(TaskReport report, TaskHistory history, Instant scheduleSince, Pauses.@Nullable State pause) {

	private static final Duration GRACE = Duration.ofMinutes(1);

	private static final Duration GRACE_OF_FIXED_DELAY = Duration.ofMinutes(10);

	Task.@Nullable Missed judge(Instant now) {
		if ((this.pause != null && this.pause.pause() != null) || isWithinMaxHold(now)) {
			return null;
		}
		Task.Missed.Cause cause = findCause(now);
		Instant since = Objects.requireNonNullElse(endOf(this.history.lastSuccess()), this.scheduleSince);
		return (cause != null) ? new Task.Missed(since, cause) : null;
	}

	private boolean isWithinMaxHold(Instant now) {
		Duration maxHold = this.report.maxHold();
		return maxHold != null && this.history.runningSince() != null && !hasRunSince(now.minus(maxHold));
	}

	private Task.Missed.@Nullable Cause findCause(Instant now) {
		Duration period = this.report.period();
		if (period == null) {
			Duration delay = this.report.delay();
			boolean hangs = delay != null && hasRunSince(now.minus(delay).minus(GRACE_OF_FIXED_DELAY));
			return hangs ? Task.Missed.Cause.HANGING : null;
		}
		Instant resumed = (this.pause != null) ? this.pause.resumedAt() : null;
		Instant countedFrom = later(later(this.scheduleSince, resumed), endOf(this.history.lastSuccess()));
		if (!now.isAfter(countedFrom.plus(period).plus(GRACE))) {
			return null;
		}
		// A failure already reports the occurrences that its run has kept from starting.
		Instant after = later(countedFrom, endOf(this.history.failure()));
		Instant notStarted = findNotStarted(after);
		if (notStarted != null) {
			return hasRunSince(notStarted) ? Task.Missed.Cause.HANGING : Task.Missed.Cause.NOT_STARTED;
		}
		Instant skipped = findSkip(later(after, lastKept()));
		if (skipped != null) {
			return hasRunSince(skipped) ? Task.Missed.Cause.HANGING : Task.Missed.Cause.SKIPPED;
		}
		return null;
	}

	private boolean hasRunSince(Instant time) {
		Instant runningSince = this.history.runningSince();
		return runningSince != null && runningSince.isBefore(time);
	}

	private @Nullable Instant findNotStarted(Instant after) {
		Instant due = this.report.missedDue();
		if (due == null || !due.isAfter(after)) {
			return null;
		}
		boolean hasRecord = this.history.runs().anyMatch((run) -> !later(run.start(), run.due()).isBefore(due));
		return hasRecord ? null : due;
	}

	private @Nullable Instant findSkip(Instant after) {
		return this.history.runs()
			.filter(MissedRule::isMiss)
			.map(Run::start)
			.filter(after::isBefore)
			.findFirst()
			.orElse(null);
	}

	/** The keep that has skipped an occurrence also covers those since its run. */
	private @Nullable Instant lastKept() {
		return this.history.runs()
			.filter((run) -> run.reason() == Run.Reason.KEPT)
			.map(Run::start)
			.max(Instant::compareTo)
			.orElse(null);
	}

	private static boolean isMiss(Run run) {
		boolean isIntended = run.reason() == Run.Reason.PAUSED || run.reason() == Run.Reason.KEPT;
		return run.result() == Run.Result.SKIPPED && run.requestedBy() == null && !isIntended;
	}

	private static @Nullable Instant endOf(@Nullable Run run) {
		return (run != null) ? run.end() : null;
	}

	private static Instant later(Instant time, @Nullable Instant other) {
		return (other != null && other.isAfter(time)) ? other : time;
	}

}
