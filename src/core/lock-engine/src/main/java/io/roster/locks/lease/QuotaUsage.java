package io.roster.locks.lease;

import org.jspecify.annotations.Nullable;

/**
 * The usage of one limit of the {@link LockQuota}.
 *
 * @param resource what the limit counts
 * @param lock the lock, for a limit that each lock has
 * @param principal the principal whose share is meant, or {@code null} for the total
 * @param used the amount in use
 * @param max the amount at which requests are refused
 */
public record QuotaUsage(Resource resource, @Nullable String lock, @Nullable String principal, long used, long max) {

	/**
	 * What a limit counts.
	 */
	public enum Resource {

		/** The locks that are in use or declared. */
		LOCKS,

		/** The bytes of the locks' names. */
		NAME_BYTES,

		/** The waiters of one lock. */
		WAITERS,

		/** The holders and waiters of one lock. */
		NODES,

		/** The sequence numbers of one lock. */
		SEQUENCE_NUMBERS

	}

}
