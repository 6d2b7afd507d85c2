package io.roster.lockservice.tasks;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.locks.replica.ZooKeeperLocks;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of tasks from their stored runs, their leases, their pauses and their
 * reports. Asks ZooKeeper nothing. Thread-safe.
 */
@RequiredArgsConstructor
final class TaskViews {

	private static final Comparator<Task> BY_APPLICATION_AND_NAME = Comparator
		.comparing(Task::application, Comparator.nullsLast(Comparator.naturalOrder()))
		.thenComparing(Task::name)
		.thenComparing(Task::id);

	private final ZooKeeperLocks locks;

	private final RunStore store;

	private final ZnodeTree state;

	private final Pauses pauses;

	private final PublishedReports reports;

	private final Clock clock;

	/** Returns all tasks, or those with a given name or id. */
	List<Task> list(@Nullable String name) {
		Map<String, List<LeasedRun>> leased = leasedByTask();
		Set<String> ids = new HashSet<>(leased.keySet());
		ids.addAll(this.store.taskIds());
		ids.addAll(this.reports.taskIds());
		ids.addAll(this.pauses.taskIds());
		return ids.stream()
			.filter((id) -> name == null || name.equals(id) || this.store.nameOf(id).map(name::equals).orElse(true))
			.flatMap((id) -> describe(id, leased.getOrDefault(id, List.of())).stream())
			.filter((task) -> name == null || name.equals(task.id()) || name.equals(task.name()))
			.sorted(BY_APPLICATION_AND_NAME)
			.toList();
	}

	Optional<Task> find(String id) {
		return describe(id, leasedRunsOf(id));
	}

	/** Returns the tasks that have results or are reported, without their leases. */
	List<Task> withResults() {
		Set<String> ids = new HashSet<>(this.store.idsOfTasksWithResults());
		ids.addAll(this.reports.taskIds());
		return ids.stream().flatMap((id) -> describe(id, List.of()).stream()).toList();
	}

	List<LeasedRun> leasedRunsOf(String id) {
		return leasedByTask().getOrDefault(id, List.of());
	}

	/** Fails until this replica has read everything once. */
	Map<String, List<LeasedRun>> leasedByTask() {
		this.store.requireLoaded();
		this.state.requireLoaded();
		Instant now = this.clock.instant();
		return this.locks.runLeases()
			.stream()
			.flatMap((lease) -> Announcement.current(lease, now).stream())
			.collect(Collectors.groupingBy((run) -> run.stored().task()));
	}

	/** A run with a stored result has ended, even if its lease is still held. */
	static TaskHistory history(Map<String, StoredRun> stored, List<LeasedRun> leased) {
		Map<String, StoredRun> runs = new HashMap<>(stored);
		for (LeasedRun run : leased) {
			if (run.holds()) {
				runs.putIfAbsent(run.stored().run().id(), run.stored());
			}
		}
		return new TaskHistory(runs.values());
	}

	private Optional<Task> describe(String id, List<LeasedRun> leased) {
		TaskHistory history = history(this.store.runsOf(id), leased);
		List<PublishedReports.Entry> entries = this.reports.entriesOf(id);
		Optional<Pauses.State> paused = this.pauses.find(id).filter((last) -> last.pause() != null);
		Optional<Names> names = history.newest()
			.map((newest) -> new Names(newest.name(), newest.run().application()))
			.or(() -> entries.stream().findFirst().map((entry) -> new Names(entry.name(), entry.application())))
			.or(() -> paused.map((last) -> new Names(last.name(), last.application())));
		if (names.isEmpty()) {
			return Optional.empty();
		}
		Schedule schedule = this.reports.scheduleOf(id).orElse(null);
		boolean waits = leased.stream().anyMatch((run) -> !run.holds());
		boolean isOverdue = paused.isEmpty() && !waits && history.isLate(schedule, this.clock.instant());
		Task.Missed missed = paused.isEmpty() ? findMissed(entries, history.lastSuccess()) : null;
		return Optional.of(new Task(id, names.get().task(), names.get().application(),
				history.runs().findFirst().orElse(null), history.runningSince(), history.lastSuccess(),
				history.failure(), history.nextDue(schedule), isOverdue, !entries.isEmpty(),
				paused.map(Pauses.State::pause).orElse(null), missed, history.listedRuns()));
	}

	/** A success ends the finding before the replica that has published it notices. */
	private static Task.@Nullable Missed findMissed(List<PublishedReports.Entry> entries, @Nullable Run lastSuccess) {
		for (PublishedReports.Entry entry : entries) {
			Task.Missed missed = entry.missed();
			if (missed != null && (lastSuccess == null || !lastSuccess.end().isAfter(missed.since()))) {
				return missed;
			}
		}
		return null;
	}

	private record Names(String task, @Nullable String application) {
	}

}
