package io.roster.locks;

/**
 * The result of a revocation or a forced release by an operator.
 */
public enum EndResult {

	/**
	 * This call performed the operation and recorded it in the audit trail.
	 */
	DONE,

	/**
	 * There was no lease or place to end.
	 */
	GONE,

	/**
	 * Only a waiter was to be removed, but the place holds the lock. Nothing was changed.
	 */
	HELD

}
