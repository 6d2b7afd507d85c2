package io.roster.lockservice.tasks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.LocksUnavailableException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * The ended runs of all tasks, each in a znode {@code /roster/tasks/<task>/<run>}. One
 * transaction creates runs and deletes those that they push out, so a run writes only its
 * own few hundred bytes.
 * <p>
 * A transaction is planned from a mirror, and planned again if another replica was
 * faster. Two replicas can together exceed a limit by their last transactions. Methods
 * that write block, and fail with a {@link LocksUnavailableException}. Thread-safe.
 */
final class RunStore implements AutoCloseable {

	static final String ROOT = "/roster/tasks";

	/** A larger transaction replaces no further task, to stay below ZooKeeper's 1 MB. */
	private static final int MAX_CHANGES_TO_REPLACE = 1000;

	private final ZnodeTree tree;

	private final int maxTasks;

	/** An entry goes when the mirror drops its node. */
	private final Map<Node, Optional<StoredRun>> parsed = Collections.synchronizedMap(new WeakHashMap<>());

	RunStore(Coordination coordination, int maxTasks) {
		this.tree = new ZnodeTree(coordination, ROOT, List.of(ROOT));
		this.maxTasks = maxTasks;
	}

	void requireLoaded() {
		this.tree.requireLoaded();
	}

	/** Returns a number that changes with the runs. Compare it only for equality. */
	long revision() {
		return this.tree.snapshot().revision();
	}

	List<String> taskIds() {
		return this.tree.snapshot().children(ROOT).stream().map(Node::name).toList();
	}

	/** Returns the tasks that do not give their place to a new task. */
	List<String> idsOfTasksWithResults() {
		Snapshot snapshot = this.tree.snapshot();
		return snapshot.children(ROOT)
			.stream()
			.map(Node::name)
			.filter((task) -> !lacksResults(snapshot, task))
			.toList();
	}

	/**
	 * Such a task is the name of a lock of ShedLock. An application can make up any
	 * number of these, such as one for each order.
	 */
	private boolean lacksResults(Snapshot snapshot, String task) {
		return snapshot.children(path(task))
			.stream()
			.allMatch(
					(node) -> parse(task, node).filter((each) -> each.run().result() == Run.Result.ENDED).isPresent());
	}

	/** Returns the runs by their ids, without znodes that are no runs. */
	Map<String, StoredRun> runsOf(String task) {
		return runsOf(this.tree.snapshot(), task);
	}

	private Map<String, StoredRun> runsOf(Snapshot snapshot, String task) {
		Map<String, StoredRun> runs = new HashMap<>();
		for (Node node : snapshot.children(path(task))) {
			parse(task, node).ifPresent((run) -> runs.put(node.name(), run));
		}
		return runs;
	}

	/**
	 * Returns the name of a task, which is part of its id, without reading all of its
	 * runs.
	 */
	Optional<String> nameOf(String task) {
		for (Node node : this.tree.snapshot().children(path(task))) {
			Optional<StoredRun> run = parse(task, node);
			if (run.isPresent()) {
				return run.map(StoredRun::name);
			}
		}
		return Optional.empty();
	}

	private Optional<StoredRun> parse(String task, Node node) {
		return this.parsed.computeIfAbsent(node, (_) -> StoredRun.parse(task, node.name(), node.data()));
	}

	/**
	 * Stores runs in one transaction. A run that is already stored changes nothing. At
	 * the limit, a new task replaces one without results.
	 * @return the ids of the tasks that were left out, because there are too many
	 */
	Set<String> add(List<StoredRun> runs) {
		Map<String, List<StoredRun>> byTask = runs.stream()
			.collect(Collectors.groupingBy(StoredRun::task, LinkedHashMap::new, Collectors.toList()));
		Set<String> refused = new HashSet<>();
		this.tree.commit((snapshot, znodes) -> {
			refused.clear();
			List<Op> changes = new ArrayList<>();
			int room = this.maxTasks - snapshot.children(ROOT).size();
			Iterator<Node> replaceable = replaceableTasks(snapshot, byTask.keySet()).iterator();
			for (Map.Entry<String, List<StoredRun>> task : byTask.entrySet()) {
				if (snapshot.node(path(task.getKey())).isEmpty()) {
					if (room > 0) {
						room--;
					}
					else if (changes.size() < MAX_CHANGES_TO_REPLACE && replaceable.hasNext()) {
						changes.addAll(deleteTree(snapshot, replaceable.next().path()));
					}
					else {
						refused.add(task.getKey());
						continue;
					}
					changes.add(create(znodes, path(task.getKey()), new byte[0]));
				}
				changes.addAll(planRuns(snapshot, znodes, task.getKey(), task.getValue()));
			}
			return changes;
		});
		return refused;
	}

	/** A name that was used once goes before one that recurs, and then the older one. */
	private Stream<Node> replaceableTasks(Snapshot snapshot, Set<String> written) {
		return snapshot.children(ROOT)
			.stream()
			.filter((task) -> !written.contains(task.name()) && lacksResults(snapshot, task.name()))
			.sorted(Comparator.comparingInt((Node task) -> snapshot.children(task.path()).size())
				.thenComparingLong(Node::czxid));
	}

	private List<Op> planRuns(Snapshot snapshot, Znodes znodes, String task, List<StoredRun> added) {
		Map<String, StoredRun> stored = runsOf(snapshot, task);
		Map<String, StoredRun> merged = new HashMap<>(stored);
		for (StoredRun run : added) {
			merged.merge(run.run().id(), run, (known, _) -> run.replaces(known) ? run : known);
		}
		Set<String> kept = new TaskHistory(merged.values()).idsToKeep();
		List<Op> changes = new ArrayList<>();
		Set<String> unchanged = new HashSet<>();
		for (Node node : snapshot.children(path(task))) {
			if (kept.contains(node.name()) && Objects.equals(stored.get(node.name()), merged.get(node.name()))) {
				unchanged.add(node.name());
			}
			else {
				changes.addAll(deleteTree(snapshot, node.path()));
			}
		}
		merged.forEach((id, run) -> {
			if (kept.contains(id) && !unchanged.contains(id)) {
				changes.add(create(znodes, path(task) + "/" + id, run.bytes()));
			}
		});
		return changes;
	}

	private static Op create(Znodes znodes, String path, byte[] data) {
		return znodes.createOp(path, data, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
	}

	/**
	 * Deletes a task with its runs, unless it gets another run meanwhile that fails the
	 * condition.
	 * @param condition tests the stored runs by their ids, also if there are none
	 * @param others further changes for the same transaction
	 * @return whether anything was changed
	 */
	boolean deleteIf(String task, Predicate<Map<String, StoredRun>> condition, List<Op> others) {
		return this.tree.commit((snapshot, _) -> {
			if (!condition.test(runsOf(snapshot, task))) {
				return List.of();
			}
			List<Op> changes = new ArrayList<>(others);
			if (snapshot.node(path(task)).isPresent()) {
				changes.addAll(deleteTree(snapshot, path(task)));
			}
			return changes;
		});
	}

	private static List<Op> deleteTree(Snapshot snapshot, String path) {
		List<Op> deletes = new ArrayList<>();
		snapshot.children(path).forEach((child) -> deletes.addAll(deleteTree(snapshot, child.path())));
		deletes.add(Op.delete(path, Znodes.ANY_VERSION));
		return deletes;
	}

	void sync() {
		this.tree.sync();
	}

	private static String path(String task) {
		return ROOT + "/" + task;
	}

	@Override
	public void close() {
		this.tree.close();
	}

}
