package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.locks.LockSummary;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one task, and the rules that derive the task's state from them.
 */
final class TaskHistory {

	private static final int KEPT_RUNS = 20;

	/** Longer than any month, for a monthly task whose next due time is unknown. */
	private static final Duration RETENTION = Duration.ofDays(40);

	private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

	private static final Comparator<TaskRun> NEWEST_FIRST = Comparator.comparing((TaskRun each) -> each.run().start())
		.thenComparing((each) -> each.run().end())
		.thenComparing((each) -> each.run().id())
		.reversed();

	private final List<TaskRun> runs;

	/**
	 * Creates the history.
	 * @param runs at least one run, in any order
	 */
	TaskHistory(Collection<TaskRun> runs) {
		this.runs = runs.stream().sorted(NEWEST_FIRST).toList();
	}

	TaskRun newest() {
		return this.runs.getFirst();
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
		return this.runs.stream().map(TaskRun::run).filter((run) -> results.contains(run.result()));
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
	private @Nullable Instant nextDue() {
		Instant newestStart = newest().run().start();
		return this.runs.stream()
			.filter((each) -> !each.run().end().isBefore(newestStart))
			.map(TaskRun::nextDue)
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.orElse(null);
	}

	/** Returns the end of the last run, or the next due time if that is later. */
	private Instant quietSince() {
		return Stream.concat(this.runs.stream().map((each) -> each.run().end()), Stream.ofNullable(nextDue()))
			.max(Comparator.naturalOrder())
			.orElseThrow();
	}

	boolean isExpired(Instant now) {
		return quietSince().plus(RETENTION).isBefore(now);
	}

	/**
	 * Returns the state of the task.
	 * @param claims the locks with claims for tasks of the same name
	 */
	Task toTask(List<LockSummary> claims, Instant now) {
		List<Run> running = withResult(Set.of(Run.Result.RUNNING)).toList();
		Instant runningSince = running.isEmpty() ? null : running.getLast().start();
		Instant nextDue = nextDue();
		Instant deadline = Stream.concat(Stream.of(quietSince()), Stream.ofNullable(newest().nextDueBy()))
			.max(Comparator.naturalOrder())
			.orElseThrow();
		boolean isLate = nextDue != null && deadline.plus(OVERDUE_AFTER).isBefore(now);
		boolean isOverdue = isLate && running.isEmpty() && claims.stream().noneMatch((lock) -> claims(lock, nextDue));
		TaskRun newest = newest();
		return new Task(newest.task(), newest.name(), newest.run().application(), newest.run(), runningSince,
				lastSuccess(), failure(), nextDue, isOverdue, listedRuns());
	}

	private boolean claims(LockSummary lock, @Nullable Instant due) {
		if (lock.task() == null || due == null || lock.task().due().isBefore(due)) {
			return false;
		}
		String application = lock.application();
		return application == null
				|| this.runs.stream().anyMatch((each) -> application.equals(each.run().application()));
	}

	/** The skips behind a hanging run must not push it out of the list. */
	private List<Run> listedRuns() {
		return this.runs.stream()
			.sorted(Comparator.comparing((each) -> each.run().result() != Run.Result.RUNNING))
			.limit(KEPT_RUNS)
			.sorted(NEWEST_FIRST)
			.map(TaskRun::run)
			.toList();
	}

}
