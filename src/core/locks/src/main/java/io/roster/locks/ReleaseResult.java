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
	 * The lease had already expired, or had already been released or revoked.
	 */
	GONE,

	/** The lease belongs to another principal. Nothing was changed. */
	NOT_YOURS

}
