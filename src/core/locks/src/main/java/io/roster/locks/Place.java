package io.roster.locks;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the queue of a lock, consisting of the details of a {@link Lease} and its
 * znode. The HTTP API returns places in queues and refusals (see
 * {@code src/docs/reference/http-api.md}).
 * <p>
 * A place is for information only. A client must not rely on its {@code state} or
 * {@code expiresInMs} to act as the holder.
 *
 * @param lock the name of the lock
 * @param lease the id of the lease; absent if the place is not a lease of the lock
 * service, or is {@linkplain #concealed() concealed}
 * @param owner the owner, if known
 * @param mode the mode in which the lock was requested
 * @param state whether the place holds the lock or is waiting
 * @param position the number of places ahead in the queue
 * @param fencingToken the holder's token as a decimal number; absent if the place is
 * concealed
 * @param ttl how long the lease lasts after each write; absent if the place is not a
 * lease
 * @param expiresInMs the time after which this replica removes the place unless it is
 * written to; absent if the place is not a lease
 * @param node the name of the znode; absent if the place is concealed
 * @param client the kind of client that created the place
 * @param sinceMs how long the place has been holding or waiting, as observed by this
 * replica
 * @param revoked the operator's reason for revoking the lease; absent if the lease is not
 * revoked
 * @param principal the principal that the lease belongs to, if any
 * @param principalType the type of the principal's credentials: key, token or person;
 * absent if the lease does not record the type
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Place(String lock, @Nullable String lease, @Nullable String owner, Mode mode, LeaseState state,
		int position, @Nullable String fencingToken, @Nullable String ttl, @Nullable Long expiresInMs,
		@Nullable String node, ClientKind client, long sinceMs, @Nullable String revoked, @Nullable String principal,
		@Nullable String principalType) {

	/**
	 * Returns a copy of this place for callers that are not allowed to use the lease. The
	 * copy omits the lease id, the fencing token and the znode name, which contains the
	 * lease id.
	 * @return the concealed place
	 */
	public Place concealed() {
		return new Place(this.lock, null, this.owner, this.mode, this.state, this.position, null, this.ttl,
				this.expiresInMs, null, this.client, this.sinceMs, this.revoked, this.principal, this.principalType);
	}

}
