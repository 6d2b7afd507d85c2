package io.roster.locks.queue;

import org.jspecify.annotations.Nullable;

/**
 * An immutable tracker of the sequence numbers in a queue, used to detect hidden nodes
 * and the end of the numbers.
 * <p>
 * ZooKeeper sends no events for znodes that this replica is not allowed to read, but it
 * numbers all znodes that are created in a queue. A gap in the numbers therefore means
 * that the queue may contain a hidden node, and that its children must be listed.
 *
 * @param next the expected number of the next node, or {@code null} if it is unknown
 * @param isComplete whether this replica knows all nodes in the queue
 * @param used a lower bound of how many numbers the lock's znode has used
 */
public record Numbering(@Nullable Long next, boolean isComplete, long used) {

	/**
	 * The number at which ZooKeeper's counter stops ({@code DataTree.createNode}). All
	 * later nodes get this number or a negative one, so their order is unknown.
	 */
	public static final long LAST = Integer.MAX_VALUE;

	/**
	 * The numbers that are left for creates in flight, lagging replicas and other
	 * ZooKeeper clients while a queue drains.
	 */
	private static final long RESERVE = 10_000_000;

	/**
	 * The count of used numbers from which a lock accepts no new lease.
	 */
	public static final long MAX_USED = LAST - RESERVE;

	/**
	 * The state of a queue whose nodes have all been listed, but whose next number is
	 * unknown.
	 */
	static final Numbering UNKNOWN = new Numbering(null, true, 0);

	/**
	 * The state of a newly created queue.
	 */
	public static final Numbering NEW = new Numbering(0L, true, 0);

	/**
	 * Returns the state after a node has been created. The expected number normally
	 * advances by one, even for a node with no number or an older one. If a number was
	 * skipped or the expected number was unknown, the result is marked as incomplete and
	 * continues after the node's number, if it has one.
	 * @param name the name of the node, or {@code null} if it has no sequence number
	 */
	public Numbering afterCreate(@Nullable QueueNodeName name) {
		Long expected = this.next;
		long nowUsed = this.used;
		if (name != null && name.sequence() <= LAST) {
			nowUsed = Math.max(nowUsed, name.sequence() + 1);
		}
		// Curator's downgrade gives a node the number of an older one.
		if (expected != null && (name == null || name.sequence() <= expected)) {
			return new Numbering(expected + 1, this.isComplete, nowUsed);
		}
		if (name == null) {
			return new Numbering(null, false, nowUsed);
		}
		return new Numbering(name.sequence() + 1, false, nowUsed);
	}

	/**
	 * Returns a copy that is marked as complete or incomplete.
	 * @param isListed {@code true} if the children have been listed, {@code false} if
	 * they still need to be listed
	 */
	public Numbering withComplete(boolean isListed) {
		return new Numbering(this.next, isListed, this.used);
	}

	/**
	 * Returns whether so few numbers are left that the lock accepts no new lease. The
	 * queue then drains, which allows a reset of the counter.
	 */
	public boolean isExhausted() {
		return this.used >= MAX_USED;
	}

}
