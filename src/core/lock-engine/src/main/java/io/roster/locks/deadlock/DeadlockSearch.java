package io.roster.locks.deadlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.roster.locks.Deadlock;
import io.roster.locks.DeadlockList;
import io.roster.locks.deadlock.WaitLine.Owner;
import io.roster.locks.deadlock.WaitLine.Spot;
import io.roster.locks.queue.LockQueue;
import io.roster.locks.queue.NodeReader;
import io.roster.locks.queue.QueueNode;
import io.roster.locks.queue.Queues;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects deadlocks between lease owners.
 * <p>
 * A periodic scan examines the nodes that have waited for a minimum time, so that every
 * replica reports a deadlock within a second. The owner of a node is read only once, and
 * only in queues that have such a waiter. Nodes of ZooKeeper sessions have no owner, so
 * it is unknown which other queues their clients are in.
 */
public final class DeadlockSearch {

	/**
	 * The interval between two scans.
	 */
	public static final Duration EVERY = Duration.ofMillis(200);

	private static final Logger log = LoggerFactory.getLogger(DeadlockSearch.class);

	/**
	 * The minimum wait for a scan. Shorter waits are not treated as deadlocks and cause
	 * no reads.
	 */
	private static final long WAITED = Duration.ofMillis(250).toNanos();

	private final Supplier<Queues> queues;

	private final NodeReader reader;

	private final LongSupplier ticker;

	private volatile boolean isLearning;

	private volatile DeadlockList found = new DeadlockList("0", List.of());

	/**
	 * Creates the deadlock search for a replica.
	 * @param queues the supplier of the current queues
	 * @param reader the reader that loads the owners of nodes
	 * @param ticker the replica's monotonic clock
	 */
	public DeadlockSearch(Supplier<Queues> queues, NodeReader reader, LongSupplier ticker) {
		this.queues = queues;
		this.reader = reader;
		this.ticker = ticker;
	}

	/**
	 * Returns the deadlocks that the latest scan found. This method is thread-safe.
	 */
	public DeadlockList found() {
		return this.found;
	}

	/**
	 * Scans the queues for deadlocks, stores the result, and logs the deadlocks that have
	 * appeared or disappeared. Must be called by a single thread, outside of the serial
	 * executor.
	 */
	public void look() {
		Queues queues = this.queues.get();
		List<List<QueueNode>> lines = lines(queues, this::upToLastWait);
		if (!this.isLearning) {
			// The next scan uses the result of this read.
			this.isLearning = true;
			// Skip hidden nodes. The expiry check retries reading them once per second.
			learn(queues, lines, (node) -> !node.isHidden(), (answered) -> this.isLearning = false);
		}
		List<WaitLine> waits = waits(queues, lines).stream().map(WaitLine::ofThreads).toList();
		List<Deadlock> now = new WaitGraph(waits).deadlocks();
		List<Deadlock> before = this.found.deadlocks();
		for (Deadlock deadlock : without(now, before)) {
			log.warn("Deadlock: {}", deadlock.describe());
		}
		for (Deadlock deadlock : without(before, now)) {
			log.info("A deadlock is gone: {}", deadlock.describe());
		}
		this.found = new DeadlockList(Long.toString(queues.revision()), now);
	}

	/**
	 * Reads the outdated lock configurations of the given lines, and their unread lease
	 * nodes that match the filter.
	 * @param then receives whether the ensemble replied. Is called immediately with
	 * {@code true} if there is nothing to read
	 */
	private void learn(Queues queues, List<List<QueueNode>> lines, Predicate<QueueNode> isWanted,
			Consumer<Boolean> then) {
		List<String> outdatedLocks = lines.stream()
			.map((nodes) -> queues.find(nodes.get(0).lock()))
			.filter((queue) -> queue != null && !queue.isConfigCurrent())
			.map(LockQueue::lock)
			.toList();
		List<QueueNode> unread = lines.stream()
			.flatMap(Collection::stream)
			.filter((node) -> node.type() == QueueNode.Type.UNREAD && node.lease() != null && isWanted.test(node))
			.toList();
		if (outdatedLocks.isEmpty() && unread.isEmpty()) {
			then.accept(true);
		}
		else {
			this.reader.read(unread, outdatedLocks, then);
		}
	}

	/**
	 * Returns the deadlocks of the first list that do not occur in the second list.
	 */
	private static List<Deadlock> without(List<Deadlock> deadlocks, List<Deadlock> others) {
		Set<Key> keys = others.stream().map(Key::of).collect(Collectors.toSet());
		return deadlocks.stream().filter((deadlock) -> !keys.contains(Key.of(deadlock))).toList();
	}

	/**
	 * Checks whether the waiting nodes of a lease close a cycle, so that their owner
	 * waits for itself. Must be called in the serial executor, which is blocked while
	 * every node of every contended queue is examined.
	 * @param nodes the waiting nodes, whose data must be known
	 * @param isThere selects the nodes of the queues that are taken into account
	 * @param then receives the cycle, or {@code null} if there is none. Is not called if
	 * the connection is lost before the result is known
	 */
	public void check(List<QueueNode> nodes, Predicate<QueueNode> isThere, Consumer<@Nullable Deadlock> then) {
		Queues queues = this.queues.get();
		List<List<QueueNode>> lines = lines(queues, (queue) -> queue.line().values().stream().filter(isThere).toList());
		learn(queues, lines, (node) -> true, (answered) -> {
			if (answered) {
				Queues now = this.queues.get();
				List<List<QueueNode>> currentLines = lines;
				if (!now.equals(queues)) {
					currentLines = lines.stream()
						.map((line) -> stillThere(now, line))
						.filter((line) -> line.size() > 1)
						.toList();
				}
				then.accept(findFirstCycle(nodes, now, currentLines));
			}
		});
	}

	/** Returns the first cycle that one of the nodes closes, or {@code null}. */
	private static @Nullable Deadlock findFirstCycle(List<QueueNode> nodes, Queues queues,
			List<List<QueueNode>> lines) {
		for (QueueNode node : nodes) {
			Deadlock cycle = closedBy(node, queues, lines);
			if (cycle != null) {
				return cycle;
			}
		}
		return null;
	}

	/**
	 * Returns the cycle that the given waiting node closes, or {@code null} if there is
	 * none. A cycle is possible only if the node's owner is known and has another node.
	 */
	private static @Nullable Deadlock closedBy(QueueNode node, Queues queues, List<List<QueueNode>> lines) {
		QueueNode there = queues.findInLine(node.key());
		Owner owner = (there != null) ? owner(there) : null;
		if (owner == null) {
			return null;
		}
		boolean ownerHasOtherNode = lines.stream()
			.flatMap(Collection::stream)
			.anyMatch((other) -> owner.equals(owner(other)) && !other.key().equals(node.key()));
		if (!ownerHasOtherNode) {
			return null;
		}
		return new WaitGraph(waits(queues, lines)).closedBy(owner, node.lock());
	}

	/**
	 * Returns the current state of the given nodes, omitting those that have left their
	 * queue.
	 */
	private static List<QueueNode> stillThere(Queues queues, List<QueueNode> line) {
		return line.stream().map((node) -> queues.findInLine(node.key())).filter(Objects::nonNull).toList();
	}

	/**
	 * Selects nodes from each queue with the given function, and returns the selections
	 * that contain at least two nodes.
	 */
	private static List<List<QueueNode>> lines(Queues queues, Function<LockQueue, List<QueueNode>> nodes) {
		return queues.locks()
			.values()
			.stream()
			.filter((queue) -> queue.line().size() > 1)
			.map(nodes)
			.filter((line) -> line.size() > 1)
			.toList();
	}

	/**
	 * Returns the nodes of a queue up to the last node that has been queued for
	 * {@link #WAITED}. Later nodes cannot block a long-waiting node.
	 */
	private List<QueueNode> upToLastWait(LockQueue queue) {
		List<QueueNode> nodes = List.copyOf(queue.line().values());
		long now = this.ticker.getAsLong();
		int end = nodes.size();
		while (end > 0 && now - nodes.get(end - 1).firstSeenAt() < WAITED) {
			end--;
		}
		return nodes.subList(0, end);
	}

	/**
	 * Converts lists of nodes into the input of a {@link WaitGraph}. Skips locks whose
	 * configuration is not current, because they could produce a wrong report.
	 */
	private static List<WaitLine> waits(Queues queues, List<List<QueueNode>> lines) {
		List<WaitLine> waits = new ArrayList<>();
		for (List<QueueNode> nodes : lines) {
			LockQueue queue = queues.find(nodes.get(0).lock());
			if (queue != null && queue.isConfigCurrent()) {
				List<Spot> spots = nodes.stream().map((node) -> new Spot(owner(node), node.name().shared())).toList();
				waits.add(new WaitLine(queue.lock(), queue.permits(), spots));
			}
		}
		return waits;
	}

	/**
	 * Returns the owner and principal of a node, or {@code null} if no owner is known.
	 */
	private static @Nullable Owner owner(QueueNode node) {
		String name = node.owner();
		return (name != null) ? new Owner(name, node.principal()) : null;
	}

	/**
	 * The identity of a deadlock across scans.
	 */
	private record Key(List<String> owners, List<String> locks) {

		static Key of(Deadlock deadlock) {
			return new Key(deadlock.owners(), deadlock.locks());
		}

	}

}
