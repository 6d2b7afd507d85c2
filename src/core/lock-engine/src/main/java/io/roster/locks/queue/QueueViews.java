package io.roster.locks.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.roster.locks.ClaimedTask;
import io.roster.locks.ClientKind;
import io.roster.locks.LazyList;
import io.roster.locks.LeaseState;
import io.roster.locks.LockCounts;
import io.roster.locks.LockKind;
import io.roster.locks.LockList;
import io.roster.locks.LockNames;
import io.roster.locks.LockSummary;
import io.roster.locks.LockView;
import io.roster.locks.Place;
import org.jspecify.annotations.Nullable;

/**
 * Shows the queues of one moment to onlookers. What it lists is made when it is read, on
 * any thread.
 */
public final class QueueViews {

	/**
	 * Locks with waiters come first, then other held locks, then tasks, then free locks.
	 */
	private static final Comparator<LockSummary> LONGEST_WAIT = Comparator
		.comparingLong((LockSummary lock) -> (lock.waitingMs() != null) ? -lock.waitingMs() : 1)
		.thenComparing((lock) -> lock.task() != null || lock.holders() == 0)
		.thenComparingInt((lock) -> -lock.holders())
		.thenComparing(LockSummary::name);

	private final Queues queues;

	private final FencingTokens tokens;

	private final long now;

	/**
	 * By lock and czxid, where the first nodes of leases of several locks were looked
	 * for.
	 */
	private final Map<String, Map<Long, QueueNode>> firstNodes = new ConcurrentHashMap<>();

	/**
	 * Views of one moment.
	 * @param queues the queues
	 * @param tokens makes the fencing tokens
	 * @param now the time on the replica's monotonic clock
	 */
	public QueueViews(Queues queues, FencingTokens tokens, long now) {
		this.queues = queues;
		this.tokens = tokens;
		this.now = now;
	}

	/**
	 * Lists all locks.
	 * @return the locks with counts
	 */
	public LockList locks() {
		return new LockList(revision(),
				new LazyList<>(this.queues.locks().values(), (queue, index) -> summary(queue, null)));
	}

	/**
	 * Lists some locks.
	 * @param owner a part of the name of an owner or a principal who stands in their
	 * queues, {@code null} for all locks
	 * @param orName whether such a part in the name of the lock is enough
	 * @param most how many; of more than that, those with the longest waits
	 * @return the locks with counts
	 */
	public LockList locks(@Nullable String owner, boolean orName, int most) {
		String part = (owner != null) ? owner.toLowerCase(Locale.ROOT) : null;
		String partOfLock = (orName && part != null) ? LockNames.stored(part).toLowerCase(Locale.ROOT) : null;
		List<LockSummary> found = new ArrayList<>();
		for (LockQueue queue : this.queues.locks().values()) {
			LockSummary.Match match = (part != null) ? match(queue, part) : null;
			if (part == null || match != null || (partOfLock != null && contains(queue.lock(), partOfLock))) {
				found.add(summary(queue, match));
			}
		}
		if (found.size() <= most) {
			return new LockList(revision(), found);
		}
		return new LockList(revision(), found.stream().sorted(LONGEST_WAIT).limit(most).toList(), countInUse(found));
	}

	private static LockCounts countInUse(List<LockSummary> found) {
		List<LockSummary> used = found.stream().filter((lock) -> lock.holders() + lock.waiters() > 0).toList();
		List<LockSummary> locks = used.stream().filter((lock) -> lock.task() == null).toList();
		return new LockCounts(locks.size(), locks.stream().mapToInt(LockSummary::holders).sum(),
				locks.stream().mapToInt(LockSummary::waiters).sum(), used.size() - locks.size());
	}

	/** The closest name is the shortest that has the part in it. */
	private static LockSummary.@Nullable Match match(LockQueue queue, String part) {
		LockSummary.Match closest = null;
		int position = 0;
		for (QueueNode node : queue.line().values()) {
			String name = contains(node.owner(), part) ? node.owner() : node.principal();
			if (name != null && contains(name, part) && (closest == null || name.length() < closest.owner().length())) {
				closest = new LockSummary.Match(name, (position < queue.holders()) ? 0 : position);
			}
			position++;
		}
		return closest;
	}

	private static boolean contains(@Nullable String name, String part) {
		return name != null && name.toLowerCase(Locale.ROOT).contains(part);
	}

	private LockSummary summary(LockQueue queue, LockSummary.@Nullable Match match) {
		List<QueueNode> first = queue.first(1);
		QueueNode holder = (queue.holders() > 0) ? first.get(0) : null;
		QueueNode waiter = (queue.waiters() > 0) ? first.get(first.size() - 1) : null;
		return new LockSummary(queue.lock(), queue.kind(), queue.holders(), queue.waiters(),
				(holder == null) ? null : (holder.owner() != null) ? holder.owner() : holder.principal(),
				(holder != null) ? age(holder, true) : null, (waiter != null) ? age(waiter, false) : null, match,
				queue.task());
	}

	private long age(QueueNode node, boolean holds) {
		Long since = node.heldSince();
		return Durations.restMillis(this.now - ((holds && since != null) ? since : node.firstSeenAt()));
	}

	/**
	 * The leases of which it is not known whose they are.
	 * @param all whether of everybody, or of the first holder and the first waiter of
	 * each lock. Possible claims of a task are always included, because any of them may
	 * have the last due time
	 * @return their nodes
	 */
	public List<QueueNode> unnamed(boolean all) {
		return this.queues.locks()
			.values()
			.stream()
			.flatMap((queue) -> (all || ClaimedTask.mayHaveClaims(queue.lock())) ? queue.line().values().stream()
					: queue.first(1).stream())
			.filter((node) -> node.type() == QueueNode.Type.UNREAD && node.lease() != null)
			.toList();
	}

	/**
	 * Shows one queue.
	 * @param lock the name of the lock
	 * @param most how many of the holders, and how many of the waiters
	 * @return the queue; an empty one where there is none
	 */
	public LockView lock(String lock, int most) {
		LockQueue queue = this.queues.find(lock);
		if (queue == null) {
			return new LockView(lock, LockKind.MUTEX, 1, revision(), List.of(), List.of());
		}
		return new LockView(lock, queue.kind(), queue.permits(), revision(),
				new LazyList<>(first(queue.holding(), most), (node, index) -> place(node, true, 0)),
				new LazyList<>(first(queue.waiting(), most),
						(node, index) -> place(node, false, queue.holders() + index)),
				queue.task());
	}

	/** No copy of all of them. */
	private static Collection<QueueNode> first(Collection<QueueNode> nodes, int most) {
		return (nodes.size() > most) ? nodes.stream().limit(most).toList() : nodes;
	}

	private String revision() {
		return Long.toString(this.queues.revision());
	}

	/**
	 * Shows nodes.
	 * @param nodes the first holders of a queue and its first waiters, or some of them,
	 * queue by queue
	 * @return those that still count
	 */
	public List<Place> places(Collection<QueueNode> nodes) {
		List<Place> places = new ArrayList<>();
		String lock = "";
		int waiters = 0;
		for (QueueNode node : nodes) {
			waiters = node.lock().equals(lock) ? waiters : 0;
			lock = node.lock();
			LockQueue queue = this.queues.find(lock);
			QueueNode there = (queue != null) ? queue.line().get(node.name()) : null;
			if (queue != null && there != null && there.isSame(node.czxid())) {
				boolean holds = queue.holds(node.name());
				places.add(place(there, holds, holds ? 0 : queue.holders() + waiters++));
			}
		}
		return places;
	}

	/**
	 * Shows one node.
	 * @param node the node
	 * @param holds whether it holds its lock
	 * @param position how many nodes stand in front of it
	 * @return the node as far as it is known
	 */
	public Place place(QueueNode node, boolean holds, int position) {
		LeaseData data = node.data();
		UUID lease = node.lease();
		boolean hasToken = holds && node.czxid() != QueueNode.UNKNOWN_CZXID;
		return new Place(node.lock(), (lease != null) ? lease.toString() : null, node.owner(), node.mode(),
				holds ? LeaseState.HELD : LeaseState.WAITING, holds ? 0 : position,
				hasToken ? Long.toString(this.tokens.of(node)) : null,
				(data != null) ? Durations.text(data.ttl()) : null,
				(data != null) ? Durations.restMillis(data.ttlNanos() - (this.now - keptAt(node))) : null,
				node.name().text(), client(node), age(node, holds), (data != null) ? data.revoked() : null,
				node.principal(), node.principalType());
	}

	private static ClientKind client(QueueNode node) {
		return switch (node.type()) {
			case LEASE -> ClientKind.REST;
			case UNREAD -> (node.name().lease() != null) ? ClientKind.REST : ClientKind.FOREIGN;
			case SESSION -> (node.name().lease() != null) ? ClientKind.CURATOR : ClientKind.FOREIGN;
			case OTHER -> ClientKind.FOREIGN;
		};
	}

	/** Renewals of a lease of several locks write to its first node alone. */
	private long keptAt(QueueNode node) {
		String firstLock = Collections.min(node.locks());
		if (node.lock().equals(firstLock)) {
			return node.ttlStart();
		}
		QueueNode first = this.firstNodes.computeIfAbsent(firstLock, this::byTransaction).get(node.czxid());
		return (first != null) ? first.ttlStart() : node.ttlStart();
	}

	private Map<Long, QueueNode> byTransaction(String lock) {
		Map<Long, QueueNode> nodes = new HashMap<>();
		LockQueue queue = this.queues.find(lock);
		if (queue != null) {
			queue.line().values().forEach((node) -> nodes.put(node.czxid(), node));
		}
		return nodes;
	}

	/**
	 * The nodes of a view that this replica has never read, or not since somebody has
	 * written to them.
	 * @param lock the name of the lock
	 * @param most how many of the holders, and how many of the waiters
	 * @return the nodes
	 */
	public List<QueueNode> outdatedNodes(String lock, int most) {
		LockQueue queue = this.queues.find(lock);
		return (queue != null) ? queue.first(most).stream().filter((node) -> !node.isDataCurrent()).toList()
				: List.of();
	}

	/**
	 * The locks whose znodes this replica has never read, or not since somebody has
	 * written to them.
	 * @param lock the name of a lock, or {@code null} for all
	 * @return the names of the locks
	 */
	public List<String> outdatedLocks(@Nullable String lock) {
		Stream<LockQueue> all = (lock != null) ? Stream.ofNullable(this.queues.find(lock))
				: this.queues.locks().values().stream();
		return all.filter((queue) -> !queue.isConfigCurrent()).map(LockQueue::lock).toList();
	}

}
