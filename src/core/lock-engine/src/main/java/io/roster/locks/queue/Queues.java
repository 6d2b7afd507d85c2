package io.roster.locks.queue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.LockCounts;
import io.roster.locks.RunLease;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * An immutable snapshot of the queues of all locks, which any thread may read.
 *
 * @param root the root path of the locks
 * @param revision the latest transaction that this replica has seen, which identifies the
 * snapshot
 * @param locks the queues by lock name
 * @param used the number of locks that have nodes or are declared, and so count toward
 * the maximum number of locks
 * @param listed the size of all lock names in a ZooKeeper listing
 * @param shares for each principal, the size of the names of the locks whose first node
 * it owns
 * @param held the total number of holders
 * @param waiting the total number of waiters
 */
public record Queues(String root, long revision, TreePMap<String, LockQueue> locks, int used, LockNamesSize listed,
		TreePMap<String, LockNamesSize> shares, int held, int waiting) {

	/**
	 * Creates a snapshot without locks for the given root path.
	 */
	public static Queues empty(String root) {
		return new Queues(root, 0, TreePMap.empty(), 0, LockNamesSize.NONE, TreePMap.empty(), 0, 0);
	}

	/**
	 * Returns a copy with the given revision.
	 */
	public Queues withRevision(long revision) {
		return new Queues(this.root, revision, this.locks, this.used, this.listed, this.shares, this.held,
				this.waiting);
	}

	/**
	 * Returns a copy in which the given queue is added, or replaces the previous queue of
	 * its lock.
	 */
	public Queues with(LockQueue queue) {
		return withChange(this.locks.plus(queue.lock(), queue), this.locks.get(queue.lock()), queue);
	}

	/**
	 * Returns a copy without the given lock.
	 */
	public Queues without(String lock) {
		return withChange(this.locks.minus(lock), this.locks.get(lock), null);
	}

	/**
	 * An added lock has no queue {@code before}, and a removed lock none {@code after}.
	 */
	private Queues withChange(TreePMap<String, LockQueue> locks, @Nullable LockQueue before,
			@Nullable LockQueue after) {
		int used = this.used;
		int held = this.held;
		int waiting = this.waiting;
		if (before != null) {
			if (before.isUsed()) {
				used--;
			}
			held -= before.holders();
			waiting -= before.waiters();
		}
		if (after != null) {
			if (after.isUsed()) {
				used++;
			}
			held += after.holders();
			waiting += after.waiters();
		}
		return new Queues(this.root, this.revision, locks, used, namesSizeAfter(before, after),
				sharesAfter(before, after), held, waiting);
	}

	private LockNamesSize namesSizeAfter(@Nullable LockQueue before, @Nullable LockQueue after) {
		if (before == null && after != null) {
			return this.listed.plus(after.lock());
		}
		if (before != null && after == null) {
			return this.listed.minus(before.lock());
		}
		return this.listed;
	}

	private TreePMap<String, LockNamesSize> sharesAfter(@Nullable LockQueue before, @Nullable LockQueue after) {
		String oldPrincipal = (before != null) ? before.principal() : null;
		String newPrincipal = (after != null) ? after.principal() : null;
		TreePMap<String, LockNamesSize> shares = this.shares;
		if (Objects.equals(oldPrincipal, newPrincipal)) {
			return shares;
		}
		if (before != null && oldPrincipal != null) {
			LockNamesSize rest = share(oldPrincipal).minus(before.lock());
			if (rest.count() > 0) {
				shares = shares.plus(oldPrincipal, rest);
			}
			else {
				shares = shares.minus(oldPrincipal);
			}
		}
		if (after != null && newPrincipal != null) {
			shares = shares.plus(newPrincipal, share(newPrincipal).plus(after.lock()));
		}
		return shares;
	}

	/**
	 * Returns the number and name size of the locks that count toward a principal's
	 * quota.
	 */
	public LockNamesSize share(String principal) {
		return this.shares.getOrDefault(principal, LockNamesSize.NONE);
	}

	/**
	 * Returns the queue of the given lock, or {@code null} if there is no such lock.
	 */
	public @Nullable LockQueue find(String lock) {
		return this.locks.get(lock);
	}

	/**
	 * Returns the node with the given key, even if it was handed over, or {@code null} if
	 * there is none.
	 */
	public @Nullable QueueNode find(NodeKey key) {
		LockQueue queue = find(key.lock());
		return (queue != null) ? queue.find(key.name()) : null;
	}

	/**
	 * Returns the holder or waiter with the given key, or {@code null} if the node does
	 * not exist or was handed over.
	 */
	public @Nullable QueueNode findInLine(NodeKey key) {
		LockQueue queue = find(key.lock());
		return (queue != null) ? queue.line().get(key.name()) : null;
	}

	/**
	 * Returns whether the given node holds its lock.
	 */
	public boolean holds(QueueNode node) {
		LockQueue queue = find(node.lock());
		return queue != null && queue.holds(node.name());
	}

	/**
	 * Returns the run of a task that the lease of a node announces.
	 * @param node any node of the lease
	 * @param now the time of the replica's ticker
	 * @return the run, or {@code null} if there is none, or if the client has scheduled
	 * the end of the lease, which it does after the run
	 */
	public @Nullable RunLease runLease(QueueNode node, long now) {
		LeaseData data = node.data();
		String announcement = (data != null) ? data.metadata().get(RunLease.METADATA_KEY) : null;
		UUID lease = node.lease();
		if (data == null || announcement == null || lease == null || data.ends()) {
			return null;
		}
		long heldNanos = Long.MAX_VALUE;
		boolean holds = true;
		for (String lock : node.locks()) {
			QueueNode holder = findHolder(lock, node);
			if (holder != null && isEnding(holder)) {
				return null;
			}
			Long heldSince = (holder != null) ? holder.heldSince() : null;
			holds &= heldSince != null;
			heldNanos = Math.min(heldNanos, (heldSince != null) ? now - heldSince : 0);
		}
		Duration waited = Duration.ofNanos(Math.max(0, now - node.firstSeenAt() - heldNanos));
		return new RunLease(node.lock(), lease, announcement, node.owner(), data.ttl(), data.revoked() != null, waited,
				holds ? Duration.ofNanos(heldNanos) : null);
	}

	private static boolean isEnding(QueueNode node) {
		LeaseData data = node.data();
		return data != null && data.ends();
	}

	/** Returns the holder of a lock that belongs to the same lease as the given node. */
	private @Nullable QueueNode findHolder(String lock, QueueNode ofLease) {
		if (lock.equals(ofLease.lock())) {
			return holds(ofLease) ? ofLease : null;
		}
		LockQueue queue = find(lock);
		if (queue == null) {
			return null;
		}
		return queue.holderNodes().stream().filter((each) -> each.czxid() == ofLease.czxid()).findFirst().orElse(null);
	}

	/**
	 * Returns the absolute path of a lock's znode.
	 */
	public String path(String lock) {
		return this.root + "/" + lock;
	}

	/**
	 * Returns the absolute path of a node.
	 */
	public String path(QueueNode node) {
		return path(node.lock()) + "/" + node.name().text();
	}

	/**
	 * Returns the numbers of locks, holders, waiters and scheduled tasks. The number of
	 * locks includes idle locks and those of tasks, but the nodes of tasks are not
	 * counted as holders or waiters.
	 */
	public LockCounts counts() {
		List<LockQueue> tasks = this.locks.values().stream().filter((queue) -> queue.task() != null).toList();
		int held = this.held - tasks.stream().mapToInt(LockQueue::holders).sum();
		int waiting = this.waiting - tasks.stream().mapToInt(LockQueue::waiters).sum();
		return new LockCounts(this.locks.size(), held, waiting, tasks.size());
	}

	/**
	 * Returns for how long the oldest {@linkplain QueueNode#isWaitMeasured() measured}
	 * waiter has been in its queue.
	 * @param now the time of the replica's ticker
	 * @return the time since this replica first saw the waiter, or zero without a waiter
	 */
	public Duration longestWait(long now) {
		long longest = 0;
		for (LockQueue queue : this.locks.values()) {
			for (QueueNode waiter : queue.waiterNodes()) {
				if (waiter.isWaitMeasured()) {
					longest = Math.max(longest, now - waiter.firstSeenAt());
					break;
				}
			}
		}
		return Duration.ofNanos(longest);
	}

}
