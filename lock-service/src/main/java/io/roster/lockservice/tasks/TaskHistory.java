package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The runs of one task, and the rules that derive the task's state from them.
 */
final class TaskHistory {

	private static final int KEPT_RUNS = 20;

	/** Longer than any month, for a monthly task whose next due time is unknown. */
	private static final Duration RETENTION = Duration.ofDays(40);

	private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

	private static final Comparator<StoredRun> NEWEST_FIRST = Comparator
		.comparing((StoredRun each) -> each.run().start())
		.thenComparing((each) -> each.run().end())
		.thenComparing((each) -> each.run().id())
		.reversed();

	private final List<StoredRun> runs;

	/**
	 * Creates the history.
	 * @param runs the runs, in any order
	 */
	TaskHistory(Collection<StoredRun> runs) {
		this.runs = runs.stream().sorted(NEWEST_FIRST).toList();
	}

	/** Returns the runs, the newest first. */
	Stream<Run> runs() {
		return this.runs.stream().map(StoredRun::run);
	}

	Optional<StoredRun> newest() {
		return this.runs.stream().findFirst();
	}

	/** Returns the start of the oldest run that still runs. */
	@Nullable Instant runningSince() {
		List<Run> running = withResult(Set.of(Run.Result.RUNNING)).toList();
		return running.isEmpty() ? null : running.getLast().start();
	}

	@Nullable Run lastSuccess() {
		return withResult(Set.of(Run.Result.SUCCEEDED)).findFirst().orElse(null);
	}

	/** Returns the last failed or lost run, unless a success has started after it. */
	@Nullable Run failure() {
		return withResult(Set.of(Run.Result.SUCCEEDED, Run.Result.FAILED, Run.Result.LOST)).findFirst()
			.filter((run) -> run.result() != Run.Result.SUCCEEDED)
			.orElse(null);
	}

	private Stream<Run> withResult(Set<Run.Result> results) {
		return runs().filter((run) -> results.contains(run.result()));
	}

	/** Returns the ids of the last runs, of the last success, and of the failure. */
	Set<String> idsToKeep() {
		Set<String> ids = new HashSet<>();
		this.runs.stream().limit(KEPT_RUNS).forEach((each) -> ids.add(each.run().id()));
		Stream.of(lastSuccess(), failure()).filter(Objects::nonNull).forEach((run) -> ids.add(run.id()));
		return ids;
	}

	/**
	 * Older runs do not count, because the schedule may have changed. But a long run that
	 * has ended after the newest skip knows a later due time than that skip.
	 */
	private @Nullable Instant nextDueOfRuns() {
		Instant newestStart = this.runs.getFirst().run().start();
		return this.runs.stream()
			.filter((each) -> !each.run().end().isBefore(newestStart))
			.map(StoredRun::nextDue)
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.orElse(null);
	}

	/** Returns the end of the last run, or the next due time if that is later. */
	private Instant quietSince() {
		return Stream.concat(this.runs.stream().map((each) -> each.run().end()), Stream.ofNullable(nextDueOfRuns()))
			.max(Comparator.naturalOrder())
			.orElseThrow();
	}

	boolean isExpired(Instant now) {
		return this.runs.isEmpty() || quietSince().plus(RETENTION).isBefore(now);
	}

	/**
	 * Returns when the task is due. Runs from before its present schedule do not know
	 * that.
	 */
	@Nullable Instant nextDue(@Nullable Schedule schedule) {
		if (schedule != null && hasNoRunSince(schedule.since())) {
			return schedule.firstDue();
		}
		return this.runs.isEmpty() ? null : nextDueOfRuns();
	}

	private boolean hasNoRunSince(Instant time) {
		return runs().allMatch((run) -> run.start().isBefore(time));
	}

	/** Returns whether the next run should have started over a minute ago. */
	boolean isLate(@Nullable Schedule schedule, Instant now) {
		if (nextDue(schedule) == null || runningSince() != null) {
			return false;
		}
		Instant limit = now.minus(OVERDUE_AFTER);
		if (schedule != null && hasNoRunSince(schedule.since())) {
			return schedule.firstDueBy() != null && schedule.firstDueBy().isBefore(limit);
		}
		Instant dueBy = this.runs.getFirst().nextDueBy();
		return quietSince().isBefore(limit) && (dueBy == null || dueBy.isBefore(limit));
	}

	/** Skips must not push a hanging run or the failure out of the list. */
	List<Run> listedRuns() {
		Run failure = failure();
		return this.runs.stream()
			.sorted(Comparator
				.comparing((each) -> each.run().result() != Run.Result.RUNNING && !each.run().equals(failure)))
			.limit(KEPT_RUNS)
			.sorted(NEWEST_FIRST)
			.map(StoredRun::run)
			.toList();
	}

}
