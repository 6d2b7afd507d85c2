package io.roster.locks.queue;

import org.jspecify.annotations.Nullable;

/**
 * Which numbers the nodes of a queue had that this replica has seen. ZooKeeper hides the
 * events of znodes that this replica may not read. It numbers all znodes that are created
 * in a queue. So if a number is missing, a hidden node may stand in the queue, and the
 * names in the queue must be listed.
 *
 * @param next the number of the next node, or {@code null} if it is not known
 * @param isComplete whether this replica knows all nodes in the queue
 */
public record Numbering(@Nullable Long next, boolean isComplete) {

	/** All nodes that were there were listed, and the next number is not known. */
	static final Numbering UNKNOWN = new Numbering(null, true);

	/** The queue is new. */
	public static final Numbering NEW = new Numbering(0L, true);

	/**
	 * A node was created.
	 * @param name its name, {@code null} for a name without a number
	 * @return the numbers with it
	 */
	public Numbering created(@Nullable NodeName name) {
		Long expected = this.next;
		// Curator's downgrade gives a node the number of an older one.
		if (expected != null && (name == null || name.sequence() <= expected)) {
			return new Numbering(expected + 1, this.isComplete);
		}
		return new Numbering((name != null) ? name.sequence() + 1 : null, false);
	}

	/**
	 * The names in the queue were listed, or are to be listed.
	 * @param isListed whether they were
	 * @return the same numbers
	 */
	public Numbering listed(boolean isListed) {
		return new Numbering(this.next, isListed);
	}

}
