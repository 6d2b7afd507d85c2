package io.roster.locks;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The answer about one lease, as the HTTP API returns it: see
 * {@code src/docs/reference/http-api.md}. One transaction makes the places of a lease in
 * all its locks, so that one token stands for all of them.
 *
 * @param lock the name of the lock; of several the first by name
 * @param lease the lease's id, a UUID
 * @param owner who asked for it, as the client said, if it did
 * @param mode how it wants its locks
 * @param state whether it holds all its locks or waits
 * @param position how many places stand in front of it in {@code lock}; 0 for a holder
 * @param fencingToken the decimal token of a holder; a waiting lease has none
 * @param ttl how long the lease lives after a write, such as {@code 30s}
 * @param expiresInMs HELD: the milliseconds left of the TTL, counted from the arrival of
 * the call that wrote to the lease for its client; 0 means that this replica can vouch
 * for nothing: renew before use. WAITING: how long the place is kept
 * @param locks the names of all its locks, as they were asked for first; not in the JSON
 * of a lease of one lock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Lease(String lock, String lease, @Nullable String owner, Mode mode, LeaseState state, int position,
		@Nullable String fencingToken, String ttl, long expiresInMs, @JsonIgnore List<String> locks) {

	@SuppressWarnings("NullAway") // Jackson leaves out what the JSON does not have
	public Lease {
		locks = (locks != null) ? List.copyOf(locks) : (lock != null) ? List.of(lock) : List.of();
	}

	/**
	 * A lease of one lock.
	 * @param lock the name of the lock
	 * @param lease the lease's id
	 * @param owner who asked for it
	 * @param mode how it wants its lock
	 * @param state whether it holds or waits
	 * @param position how many places stand in front of it
	 * @param fencingToken the token of a holder
	 * @param ttl how long the lease lives after a write
	 * @param expiresInMs how long it lives from now
	 */
	public Lease(String lock, String lease, @Nullable String owner, Mode mode, LeaseState state, int position,
			@Nullable String fencingToken, String ttl, long expiresInMs) {
		this(lock, lease, owner, mode, state, position, fencingToken, ttl, expiresInMs, List.of(lock));
	}

}
