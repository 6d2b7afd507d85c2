package io.roster.locks;

/**
 * What a replica sees of all locks: every replica sees the same.
 *
 * @param locks how many locks have a znode
 * @param held how many places hold
 * @param waiting how many places wait
 * @param tasks how many scheduled tasks have a claim. Their places count neither as held
 * nor as waiting
 */
public record LockCounts(int locks, int held, int waiting, int tasks) {

	/**
	 * Creates counts without scheduled tasks.
	 * @param locks how many locks have a znode
	 * @param held how many places hold
	 * @param waiting how many places wait
	 */
	public LockCounts(int locks, int held, int waiting) {
		this(locks, held, waiting, 0);
	}

}
