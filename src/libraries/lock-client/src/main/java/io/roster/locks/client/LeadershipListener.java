package io.roster.locks.client;

/**
 * Learns when this process begins to lead, and when it stops.
 * <p>
 * The thread of the election calls both methods, one after the other. The call of
 * {@link #revoked} can only begin when {@link #granted} has returned. So both should
 * return soon: do long work on another thread.
 */
public interface LeadershipListener {

	/**
	 * This process leads now. If this method throws an exception, the election gives up
	 * the leadership, calls {@link #revoked}, and tries again after a second.
	 * @param leadership the new leadership, with its fencing token
	 */
	void granted(Leadership leadership);

	/**
	 * This process does not lead any more. Called once after each call of
	 * {@link #granted}. The lock is released only after this method has returned. So
	 * unless the lock was lost, no other process leads before that.
	 * @param leadership the leadership that has ended; {@link Leadership#loss()} says why
	 */
	void revoked(Leadership leadership);

}
