package io.roster.locks;

/**
 * The result of releasing a lease.
 */
public enum ReleaseResult {

	/**
	 * This call released the lease, which no longer exists.
	 */
	RELEASED,

	/**
	 * The lease did not exist, for example because it had already expired, or had been
	 * released or removed.
	 */
	GONE,

	/** The lease belongs to another principal. Nothing was changed. */
	NOT_YOURS

}
