package io.roster.locks;

/**
 * The state of a lease.
 */
public enum LeaseState {

	/**
	 * The lease holds its lock.
	 */
	HELD,

	/**
	 * The lease is waiting in the queue.
	 */
	WAITING

}
