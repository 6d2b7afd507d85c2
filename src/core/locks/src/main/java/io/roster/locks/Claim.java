package io.roster.locks;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a lease together with the principal that wants to access it. A lease belongs
 * to the principal that created it, and no other principal may renew, read or release it.
 *
 * @param lock the name of the lock, for a lease of that single lock; {@code null} to look
 * up the lease by its id, regardless of its locks
 * @param lease the id of the lease
 * @param principal the authenticated caller; {@code null} or empty for an anonymous
 * caller, who may access only leases that were created without a principal
 * @param principalType the type of the credentials, as in {@link AcquireRequest}
 */
public record Claim(@Nullable String lock, UUID lease, @Nullable String principal, @Nullable String principalType) {

	/**
	 * Converts the lock name, if any, to its {@linkplain LockNames#stored stored form},
	 * and replaces an empty principal with {@code null}.
	 */
	public Claim {
		if (lock != null) {
			lock = LockNames.stored(lock);
		}
		principal = normal(principal);
	}

	/**
	 * Creates a claim without a principal type.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param principal the authenticated caller, if any
	 */
	public Claim(@Nullable String lock, UUID lease, @Nullable String principal) {
		this(lock, lease, principal, null);
	}

	/**
	 * Creates a claim that identifies the lease by its id alone, regardless of its locks.
	 * @param lease the id of the lease
	 * @param principal the authenticated caller, if any
	 */
	public Claim(UUID lease, @Nullable String principal) {
		this(null, lease, principal);
	}

	/**
	 * Normalizes a principal name, so that an anonymous caller is always represented by
	 * {@code null}.
	 * @param principal the name of the principal, which may be {@code null} or empty
	 * @return the given name, or {@code null} if it is {@code null} or empty
	 */
	public static @Nullable String normal(@Nullable String principal) {
		return (principal == null || principal.isEmpty()) ? null : principal;
	}

	/**
	 * Returns whether a caller must be denied access to a lease because it belongs to
	 * another principal. A lease without a principal, as created by a service that
	 * requires no credentials, is accessible to every caller.
	 * @param owner the principal that the lease belongs to, if any
	 * @param principal the principal of the caller, if any
	 * @return {@code true} if access must be denied
	 */
	public static boolean isStranger(@Nullable String owner, @Nullable String principal) {
		return owner != null && !owner.equals(principal);
	}

}
