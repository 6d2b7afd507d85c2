package io.roster.locks;

/**
 * The result of renewing a lease.
 */
public sealed interface RenewResult {

	/**
	 * The lease was renewed for another TTL, counted from the call.
	 *
	 * @param lease the lease, which is either held or waiting
	 */
	record Renewed(Lease lease) implements RenewResult {
	}

	/**
	 * An operator has revoked the lease. The lease can no longer be renewed, and its
	 * holder must stop working.
	 *
	 * @param reason the reason given by the operator
	 */
	record Revoked(String reason) implements RenewResult {
	}

	/**
	 * The lease has definitely ended: it was released, has expired or was removed.
	 */
	record Gone() implements RenewResult {
	}

	/**
	 * The lease belongs to another principal. Nothing was changed.
	 */
	record NotYours() implements RenewResult {
	}

}
