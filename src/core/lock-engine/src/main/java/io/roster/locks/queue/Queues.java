package io.roster.locks.queue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.roster.locks.LockCounts;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The queues of all locks at one moment. Immutable, so that any thread may look.
 *
 * @param root the path below which the locks live
 * @param revision names this state; the newest transaction that this replica has seen
 * @param locks the queues by the names of their locks
 * @param used how many locks count for the limit
 * @param listed the names of all locks, as ZooKeeper lists them
 * @param shares by principal, the names of the locks in whose queues it stands first
 * @param held how many nodes hold their locks
 * @param waiting how many nodes wait
 */
public record Queues(String root, long revision, TreePMap<String, LockQueue> locks, int used, LockNamesSize listed,
		TreePMap<String, LockNamesSize> shares, int held, int waiting) {

	/**
	 * No locks.
	 * @param root the path below which they will live
	 * @return the queues
	 */
	public static Queues none(String root) {
		return new Queues(root, 0, TreePMap.empty(), 0, LockNamesSize.NONE, TreePMap.empty(), 0, 0);
	}

	/**
	 * The same locks at another revision.
	 * @param revision the newest transaction
	 * @return the queues
	 */
	public Queues at(long revision) {
		return new Queues(this.root, revision, this.locks, this.used, this.listed, this.shares, this.held,
				this.waiting);
	}

	/**
	 * Puts a queue in the place of the one that was known of its lock.
	 * @param queue the queue
	 * @return the queues
	 */
	public Queues with(LockQueue queue) {
		return counted(this.locks.plus(queue.lock(), queue), this.locks.get(queue.lock()), queue);
	}

	/**
	 * Takes a lock out.
	 * @param lock the name of the lock
	 * @return the queues
	 */
	public Queues without(String lock) {
		return counted(this.locks.minus(lock), this.locks.get(lock), null);
	}

	private Queues counted(TreePMap<String, LockQueue> locks, @Nullable LockQueue before, @Nullable LockQueue after) {
		int used = ((after != null && after.isUsed()) ? 1 : 0) - ((before != null && before.isUsed()) ? 1 : 0);
		int held = ((after != null) ? after.holders() : 0) - ((before != null) ? before.holders() : 0);
		int waiting = ((after != null) ? after.waiters() : 0) - ((before != null) ? before.waiters() : 0);
		return new Queues(this.root, this.revision, locks, this.used + used, listed(before, after),
				shares(before, after), this.held + held, this.waiting + waiting);
	}

	private LockNamesSize listed(@Nullable LockQueue before, @Nullable LockQueue after) {
		if (before == null && after != null) {
			return this.listed.plus(after.lock());
		}
		return (before != null && after == null) ? this.listed.minus(before.lock()) : this.listed;
	}

	private TreePMap<String, LockNamesSize> shares(@Nullable LockQueue before, @Nullable LockQueue after) {
		String left = (before != null) ? before.principal() : null;
		String came = (after != null) ? after.principal() : null;
		TreePMap<String, LockNamesSize> shares = this.shares;
		if (Objects.equals(left, came)) {
			return shares;
		}
		if (before != null && left != null) {
			LockNamesSize rest = share(left).minus(before.lock());
			shares = (rest.count() > 0) ? shares.plus(left, rest) : shares.minus(left);
		}
		return (after != null && came != null) ? shares.plus(came, share(came).plus(after.lock())) : shares;
	}

	/**
	 * The locks that count for a principal.
	 * @param principal the principal
	 * @return their names
	 */
	public LockNamesSize share(String principal) {
		return this.shares.getOrDefault(principal, LockNamesSize.NONE);
	}

	/**
	 * Finds a lock.
	 * @param lock the name of the lock
	 * @return its queue, or {@code null} if there is no such lock
	 */
	public @Nullable LockQueue find(String lock) {
		return this.locks.get(lock);
	}

	/**
	 * Finds a node.
	 * @param key where it stands
	 * @return the node, or {@code null} if it is not there
	 */
	public @Nullable QueueNode find(NodeKey key) {
		LockQueue queue = find(key.lock());
		return (queue != null) ? queue.find(key.name()) : null;
	}

	/**
	 * Finds a node that counts: one that was not handed over.
	 * @param key where it stands
	 * @return the node, or {@code null} if it is not there
	 */
	public @Nullable QueueNode findInLine(NodeKey key) {
		LockQueue queue = find(key.lock());
		return (queue != null) ? queue.line().get(key.name()) : null;
	}

	/**
	 * Whether a node holds its lock.
	 * @param node the node
	 * @return whether it does
	 */
	public boolean holds(QueueNode node) {
		LockQueue queue = find(node.lock());
		return queue != null && queue.holds(node.name());
	}

	/**
	 * The path of a lock's own znode.
	 * @param lock the name of the lock
	 * @return the path
	 */
	public String path(String lock) {
		return this.root + "/" + lock;
	}

	/**
	 * The path of a node.
	 * @param node the node
	 * @return the path
	 */
	public String path(QueueNode node) {
		return path(node.lock()) + "/" + node.name().text();
	}

	/**
	 * Counts what this replica sees.
	 * @return the counts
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
			for (QueueNode waiter : queue.waiting()) {
				if (waiter.isWaitMeasured()) {
					longest = Math.max(longest, now - waiter.firstSeenAt());
					break;
				}
			}
		}
		return Duration.ofNanos(longest);
	}

}
