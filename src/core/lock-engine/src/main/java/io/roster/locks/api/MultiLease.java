package io.roster.locks.api;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.locks.Holder;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import org.jspecify.annotations.Nullable;

/**
 * The response body for a multi-lock lease.
 *
 * @param lease the lease id, a UUID
 * @param owner the owner that the client specified, if any
 * @param locks the names of the locks, as given in the first request
 * @param state {@code HELD} if the lease holds all of its locks
 * @param fencingToken the decimal fencing token, or {@code null} while the lease is
 * waiting
 * @param ttl how long the lease lives after a write, such as {@code 30s}
 * @param expiresInMs the remaining lifetime, as defined by {@link Lease#expiresInMs()}
 * @param holder the holder that blocks the lease, as defined by {@link Lease#holder()}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MultiLease(String lease, @Nullable String owner, List<String> locks, LeaseState state,
		@Nullable String fencingToken, String ttl, long expiresInMs, @Nullable Holder holder) {

	/**
	 * Converts the {@link Lease} in a successful response to the multi-lock format.
	 * Returns any other response unchanged.
	 * @param isMultiLock whether the call is a multi-lock call. If not, nothing is
	 * converted
	 */
	public static LockApiResponse convertIfMultiLock(boolean isMultiLock, LockApiResponse answer) {
		if (isMultiLock && answer instanceof LockApiResponse.Success success && success.body() instanceof Lease lease) {
			return new LockApiResponse.Success(success.status(),
					new MultiLease(lease.lease(), lease.owner(), lease.locks(), lease.state(), lease.fencingToken(),
							lease.ttl(), lease.expiresInMs(), lease.holder()));
		}
		return answer;
	}

}
