package io.roster.locks.client;

/**
 * Callback interface that is notified when this process gains or loses the leadership.
 * <p>
 * Both methods are called sequentially on the election thread, so {@link #revoked} cannot
 * be called until {@link #granted} has returned. Implementations should return quickly
 * and perform long-running work on another thread.
 */
public interface LeadershipListener {

	/**
	 * Called when this process has become the leader. If this method throws an exception,
	 * the election gives up the leadership, calls {@link #revoked}, and tries again after
	 * a second.
	 * @param leadership the new leadership, with its fencing token
	 */
	void granted(Leadership leadership);

	/**
	 * Called when this process is no longer the leader, once for each call of
	 * {@link #granted}. The lock is released only after this method has returned, so no
	 * other process becomes the leader before then unless the lock was lost.
	 * @param leadership the leadership that has ended; {@link Leadership#loss()} provides
	 * the reason for a loss
	 */
	void revoked(Leadership leadership);

}
