package io.roster.locks;

/**
 * The mode of a lease: whether others may hold the lock at the same time.
 */
public enum Mode {

	/**
	 * The lease is the only holder. Each holder receives a greater fencing token than the
	 * previous holder, so the token can protect a resource. With a semaphore, the lease
	 * takes one permit and the token offers no protection.
	 */
	EXCLUSIVE,

	/**
	 * The lease may hold the lock together with other {@code SHARED} leases, but never
	 * with an exclusive lease. A mutex rejects this mode. With a semaphore, the lease
	 * takes one permit. The fencing token is unique but does not protect a resource.
	 */
	SHARED

}
