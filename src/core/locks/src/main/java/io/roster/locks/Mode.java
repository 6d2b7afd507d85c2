package io.roster.locks;

/**
 * The mode of a lease: whether others may hold the lock at the same time.
 */
public enum Mode {

	/**
	 * One holder. Each holder gets a greater fencing token than the holder before, so the
	 * token protects a resource. Of a semaphore, the lease takes one permit, and the
	 * token protects nothing.
	 */
	EXCLUSIVE,

	/**
	 * Together with other {@code SHARED} leases, and never with an exclusive one. A mutex
	 * rejects this mode. Of a semaphore, the lease takes one permit. The fencing token is
	 * unique, but does not protect a resource.
	 */
	SHARED

}
