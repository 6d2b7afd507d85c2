package io.roster.lockservice.tasks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.znode.Znodes;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * What all replicas know about the tasks that instances report. The znode of a task has
 * its {@link Schedule}, and an ephemeral child for each replica that receives its
 * reports. Both change rarely, so a poll normally writes nothing. Thread-safe.
 */
@RequiredArgsConstructor
final class PublishedReports {

	static final String FOLDER = ScheduledTasks.STATE_ROOT + "/reports";

	/** A larger transaction takes no further task, to stay below ZooKeeper's 1 MB. */
	private static final int FULL_TRANSACTION = 100;

	private final String replica = UUID.randomUUID().toString();

	private final ZnodeTree tree;

	private final int maxTasks;

	static String path(String task) {
		return FOLDER + "/" + task;
	}

	List<String> taskIds() {
		return this.tree.snapshot().children(FOLDER).stream().map(Node::name).toList();
	}

	Optional<Schedule> scheduleOf(String task) {
		return this.tree.read(path(task), Schedule.class);
	}

	/** Returns one entry for each replica to which an instance reports the task. */
	List<Entry> entriesOf(String task) {
		return this.tree.snapshot()
			.children(path(task))
			.stream()
			.flatMap((node) -> ZnodeTree.parse(node, Entry.class).stream())
			.toList();
	}

	/**
	 * Makes this replica's entries match its reports. Blocks.
	 * @param judge decides whether a task is missed, given its report and its schedule
	 */
	void publish(Map<String, List<TaskReport>> received, BiFunction<TaskReport, Schedule, Optional<Task.Missed>> judge,
			Instant now) {
		Stream<String> all = Stream.concat(taskIds().stream(), received.keySet().stream()).distinct();
		for (List<String> ids : all.gather(Gatherers.windowFixed(FULL_TRANSACTION)).toList()) {
			boolean hasWritten = true;
			// A task needs one round for its schedule, and one for this replica's entry.
			for (int round = 0; hasWritten && round < 2; round++) {
				hasWritten = this.tree.commit((snapshot, znodes) -> plan(snapshot, znodes, ids, received, judge, now));
			}
		}
	}

	/** Plans at most one change for each of the given tasks. */
	private List<Op> plan(Snapshot snapshot, Znodes znodes, List<String> ids, Map<String, List<TaskReport>> received,
			BiFunction<TaskReport, Schedule, Optional<Task.Missed>> judge, Instant now) {
		List<Op> changes = new ArrayList<>();
		int room = this.maxTasks - snapshot.children(FOLDER).size();
		for (String id : ids) {
			List<TaskReport> reports = received.get(id);
			if (reports == null) {
				snapshot.node(ownPath(id)).map(ZnodeTree::delete).ifPresent(changes::add);
				continue;
			}
			Node task = snapshot.node(path(id)).orElse(null);
			if (task == null) {
				if (room > 0) {
					room--;
					changes.add(ZnodeTree.create(znodes, path(id), Schedule.of(reports.getLast(), now),
							CreateMode.PERSISTENT));
				}
				continue;
			}
			Optional<Schedule> schedule = ZnodeTree.parse(task, Schedule.class)
				.filter((stored) -> isReported(snapshot, stored, reports));
			if (schedule.isEmpty()) {
				changes.add(ZnodeTree.update(task, Schedule.of(reports.getLast(), now)));
				continue;
			}
			Optional<Task.Missed> missed = reports.stream()
				.filter((report) -> report.schedule().equals(schedule.get().text()))
				.findFirst()
				.flatMap((report) -> judge.apply(report, schedule.get()));
			planEntry(snapshot, znodes, id, Entry.of(reports, missed.orElse(null))).ifPresent(changes::add);
		}
		return changes;
	}

	/** During a deployment, the old schedule stays until its last instance has gone. */
	private boolean isReported(Snapshot snapshot, Schedule schedule, List<TaskReport> reports) {
		if (reports.stream().anyMatch((report) -> report.schedule().equals(schedule.text()))) {
			return true;
		}
		return snapshot.children(path(reports.getFirst().task()))
			.stream()
			.filter((node) -> !node.name().equals(this.replica))
			.flatMap((node) -> ZnodeTree.parse(node, Entry.class).stream())
			.anyMatch((entry) -> entry.schedules().contains(schedule.text()));
	}

	private Optional<Op> planEntry(Snapshot snapshot, Znodes znodes, String task, Entry entry) {
		Optional<Node> own = snapshot.node(ownPath(task));
		if (own.isEmpty()) {
			return Optional.of(ZnodeTree.create(znodes, ownPath(task), entry, CreateMode.EPHEMERAL));
		}
		return own.filter((node) -> !ZnodeTree.parse(node, Entry.class).equals(Optional.of(entry)))
			.map((node) -> ZnodeTree.update(node, entry));
	}

	private String ownPath(String task) {
		return path(task) + "/" + this.replica;
	}

	/**
	 * Deletes the schedule of a task. Its next report then counts as the first. Blocks.
	 */
	void forget(String task) {
		this.tree.commit((snapshot, _) -> Stream
			.concat(snapshot.children(path(task)).stream(), snapshot.node(path(task)).stream())
			.map(ZnodeTree::delete)
			.toList());
	}

	/** Deletes the schedules of tasks that are not reported and have no runs. Blocks. */
	void deleteUnused(Predicate<String> hasRuns) {
		this.tree.commit((snapshot, _) -> snapshot.children(FOLDER)
			.stream()
			.filter((task) -> snapshot.children(task.path()).isEmpty() && !hasRuns.test(task.name()))
			.limit(FULL_TRANSACTION)
			.map(ZnodeTree::delete)
			.toList());
	}

	/** The report of one replica about a task. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Entry(String name, @Nullable String application, List<String> schedules, Task.@Nullable Missed missed) {

		Entry {
			Objects.requireNonNull(name);
			schedules = List.copyOf(schedules);
		}

		static Entry of(List<TaskReport> reports, Task.@Nullable Missed missed) {
			TaskReport first = reports.getFirst();
			return new Entry(first.name(), first.application(), reports.stream().map(TaskReport::schedule).toList(),
					missed);
		}

	}

}
