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
import java.util.stream.Stream;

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
 * Looks for deadlocks between owners. Who has waited for a moment is looked at every
 * moment, so that each replica tells of a deadlock within a second; whose nodes these are
 * is read once for each node, and only of queues in which somebody has waited so long.
 * Nodes of sessions have no owner: nobody knows where else its client stands.
 */
public final class DeadlockSearch {

	/** How often to look. */
	public static final Duration EVERY = Duration.ofMillis(200);

	private static final Logger log = LoggerFactory.getLogger(DeadlockSearch.class);

	/** Short waits are no deadlocks, and nothing is read for them. */
	private static final long WAITED = Duration.ofMillis(250).toNanos();

	private final Supplier<Queues> queues;

	private final NodeReader reader;

	private final LongSupplier ticker;

	private volatile boolean isLearning;

	private volatile DeadlockList found = new DeadlockList("0", List.of());

	/**
	 * For one replica.
	 * @param queues the queues as they are now
	 * @param reader reads whose nodes are
	 * @param ticker the replica's monotonic clock
	 */
	public DeadlockSearch(Supplier<Queues> queues, NodeReader reader, LongSupplier ticker) {
		this.queues = queues;
		this.reader = reader;
		this.ticker = ticker;
	}

	/**
	 * What was seen last. Thread-safe.
	 * @return the deadlocks
	 */
	public DeadlockList found() {
		return this.found;
	}

	/**
	 * Looks for deadlocks, and tells of those that have come and gone. To be called by
	 * one thread, outside of the serial executor.
	 */
	public void look() {
		Queues queues = this.queues.get();
		List<List<QueueNode>> lines = lines(queues, this::upToLastWait);
		if (!this.isLearning) {
			// What comes to be known is looked at the next time.
			this.isLearning = true;
			// Whether a hidden node can be read by now, ExpiryRules tries once a second.
			learn(queues, lines, (node) -> !node.isHidden(), (answered) -> this.isLearning = false);
		}
		List<WaitLine> waits = waits(queues, lines).stream().map(WaitLine::ofThreads).toList();
		List<Deadlock> now = new WaitGraph(waits).deadlocks();
		List<Deadlock> before = this.found.deadlocks();
		without(now, before).forEach((deadlock) -> log.warn("Deadlock: {}", deadlock.describe()));
		without(before, now).forEach((deadlock) -> log.info("A deadlock is gone: {}", deadlock.describe()));
		this.found = new DeadlockList(Long.toString(queues.revision()), now);
	}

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

	/** The deadlocks that are not among the others. */
	private static Stream<Deadlock> without(List<Deadlock> deadlocks, List<Deadlock> others) {
		Set<Key> keys = others.stream().map(Key::of).collect(Collectors.toSet());
		return deadlocks.stream().filter((deadlock) -> !keys.contains(Key.of(deadlock)));
	}

	/**
	 * Looks, for the nodes of a lease that wait, whether their owner waits for itself
	 * over others. To be called inside the serial executor, which this holds up for a
	 * look at every node in a queue where somebody waits.
	 * @param nodes the nodes, whose data is known
	 * @param isThere which other nodes are looked at
	 * @param then takes the cycle, or {@code null} if there is none; not called where
	 * that cannot be known now, because the connection was lost
	 */
	public void check(List<QueueNode> nodes, Predicate<QueueNode> isThere, Consumer<@Nullable Deadlock> then) {
		Queues queues = this.queues.get();
		List<List<QueueNode>> lines = lines(queues, (queue) -> queue.line().values().stream().filter(isThere).toList());
		learn(queues, lines, (node) -> true, (answered) -> {
			if (answered) {
				Queues now = this.queues.get();
				List<List<QueueNode>> left = now.equals(queues) ? lines
						: lines.stream()
							.map((line) -> stillThere(now, line))
							.filter((line) -> line.size() > 1)
							.toList();
				then.accept(nodes.stream()
					.map((node) -> closedBy(node, now, left))
					.filter(Objects::nonNull)
					.findFirst()
					.orElse(null));
			}
		});
	}

	private static @Nullable Deadlock closedBy(QueueNode node, Queues queues, List<List<QueueNode>> lines) {
		QueueNode there = queues.findInLine(node.key());
		Owner owner = (there != null) ? owner(there) : null;
		boolean standsElsewhere = owner != null && lines.stream()
			.flatMap(Collection::stream)
			.anyMatch((other) -> owner.equals(owner(other)) && !other.key().equals(node.key()));
		return (owner != null && standsElsewhere) ? new WaitGraph(waits(queues, lines)).closedBy(owner, node.lock())
				: null;
	}

	/** As they are known now. */
	private static List<QueueNode> stillThere(Queues queues, List<QueueNode> line) {
		return line.stream().map((node) -> queues.findInLine(node.key())).filter(Objects::nonNull).toList();
	}

	private static List<List<QueueNode>> lines(Queues queues, Function<LockQueue, List<QueueNode>> nodes) {
		return queues.locks()
			.values()
			.stream()
			.filter((queue) -> queue.line().size() > 1)
			.map(nodes)
			.filter((line) -> line.size() > 1)
			.toList();
	}

	/** Later nodes cannot block a node that has waited for long. */
	private List<QueueNode> upToLastWait(LockQueue queue) {
		List<QueueNode> nodes = List.copyOf(queue.line().values());
		long now = this.ticker.getAsLong();
		int end = nodes.size();
		while (end > 0 && now - nodes.get(end - 1).firstSeenAt() < WAITED) {
			end--;
		}
		return nodes.subList(0, end);
	}

	/** A queue of which it is not known what it is would be told wrongly. */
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

	private static @Nullable Owner owner(QueueNode node) {
		String name = node.owner();
		return (name != null) ? new Owner(name, node.principal()) : null;
	}

	/** What two deadlocks have in common that are the same. */
	private record Key(List<String> owners, List<String> locks) {

		static Key of(Deadlock deadlock) {
			return new Key(deadlock.owners(), deadlock.locks());
		}

	}

}
