package io.roster.locks;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lease, as returned by the HTTP API (see
 * {@code src/docs/reference/http-api.md}). The places of a lease in all of its locks are
 * created in a single transaction, so one fencing token is valid for all of them.
 *
 * @param lock the name of the lock; for several locks, the name that sorts first
 * @param lease the id of the lease, a UUID
 * @param owner the owner specified by the client, if any
 * @param mode the mode in which the locks were requested
 * @param state whether the lease holds all of its locks or is still waiting
 * @param position the number of places ahead of the lease in the queue of {@code lock}; 0
 * for a holder
 * @param fencingToken the holder's token as a decimal number; absent for a waiting lease
 * @param ttl how long the lease lasts after each write, such as {@code 30s}
 * @param expiresInMs for a held lease, the remaining TTL in milliseconds, counted from
 * the arrival of the client's call that wrote to the lease. A value of 0 means that this
 * replica cannot guarantee any remaining time, so the lease must be renewed before use.
 * For a waiting lease, how long its place is kept
 * @param locks the names of all locks of the lease, as originally requested; not part of
 * the JSON of a single-lock lease
 * @param holder the holder that blocks the lease; present only when the wait of an
 * acquire has passed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Lease(String lock, String lease, @Nullable String owner, Mode mode, LeaseState state, int position,
		@Nullable String fencingToken, String ttl, long expiresInMs, @JsonIgnore List<String> locks,
		@Nullable Holder holder) {

	/**
	 * Copies {@code locks}. If that list is absent, as in JSON, it defaults to the single
	 * {@code lock}, or to an empty list if that is absent too.
	 */
	@SuppressWarnings("NullAway") // Jackson passes null for absent JSON properties
	public Lease {
		if (locks != null) {
			locks = List.copyOf(locks);
		}
		else if (lock != null) {
			locks = List.of(lock);
		}
		else {
			locks = List.of();
		}
	}

	/**
	 * Creates a lease of a single lock.
	 * @param lock the name of the lock
	 * @param lease the id of the lease
	 * @param owner the owner specified by the client, if any
	 * @param mode the mode in which the lock was requested
	 * @param state whether the lease is held or waiting
	 * @param position the number of places ahead of the lease
	 * @param fencingToken the holder's token, or {@code null} for a waiting lease
	 * @param ttl how long the lease lasts after each write
	 * @param expiresInMs the remaining lifetime in milliseconds
	 */
	public Lease(String lock, String lease, @Nullable String owner, Mode mode, LeaseState state, int position,
			@Nullable String fencingToken, String ttl, long expiresInMs) {
		this(lock, lease, owner, mode, state, position, fencingToken, ttl, expiresInMs, List.of(lock), null);
	}

	/**
	 * Returns a copy of this lease with the holder that blocks it.
	 * @param blocker the holder, or {@code null} if there is none
	 * @return the new lease
	 */
	public Lease behind(@Nullable Holder blocker) {
		return new Lease(this.lock, this.lease, this.owner, this.mode, this.state, this.position, this.fencingToken,
				this.ttl, this.expiresInMs, this.locks, blocker);
	}

}
