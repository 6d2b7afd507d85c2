package io.roster.locks;

/**
 * The result of looking up a lease.
 */
public sealed interface FindResult {

	/**
	 * The lease exists.
	 *
	 * @param lease the lease, which is either held or waiting
	 */
	record Found(Lease lease) implements FindResult {
	}

	/**
	 * The lease has definitely ended, or never existed.
	 */
	record Gone() implements FindResult {
	}

	/**
	 * The lease belongs to another principal.
	 */
	record NotYours() implements FindResult {
	}

}
