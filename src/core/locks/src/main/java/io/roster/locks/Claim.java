package io.roster.locks;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Somebody's claim to a lease: which one, and in whose name. A lease belongs to the
 * principal that made it, and nobody else may renew it, look at it or give it back.
 *
 * @param lock the name of the lock, where the lease is one of that lock alone;
 * {@code null} finds the lease by its id, whatever locks it has
 * @param lease the id of the lease
 * @param principal who asks, as the caller has proved; {@code null} or empty for nobody
 * in particular, who may do so with leases that were made by nobody in particular
 * @param principalType the type of the credentials, as in {@link AcquireRequest}
 */
public record Claim(@Nullable String lock, UUID lease, @Nullable String principal, @Nullable String principalType) {

	public Claim {
		lock = (lock != null) ? LockNames.stored(lock) : null;
		principal = normal(principal);
	}

	/**
	 * Claims a lease whose principal has no type.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param principal who asks
	 */
	public Claim(@Nullable String lock, UUID lease, @Nullable String principal) {
		this(lock, lease, principal, null);
	}

	/**
	 * Claims a lease by its id, whatever locks it has.
	 * @param lease the id of the lease
	 * @param principal who asks
	 */
	public Claim(UUID lease, @Nullable String principal) {
		this(null, lease, principal);
	}

	/**
	 * Nobody has one form only.
	 * @param principal a principal, {@code null} or empty for nobody
	 * @return the principal, {@code null} for nobody
	 */
	public static @Nullable String normal(@Nullable String principal) {
		return (principal == null || principal.isEmpty()) ? null : principal;
	}

	/**
	 * Whether what belongs to one principal is closed to another. What belongs to nobody
	 * is anyone's: the leases of a service without credentials.
	 * @param owner to whom it belongs
	 * @param principal who asks
	 * @return whether to refuse
	 */
	public static boolean isStranger(@Nullable String owner, @Nullable String principal) {
		return owner != null && !owner.equals(principal);
	}

}
