package io.roster.locks.api;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.locks.Lease;
import io.roster.locks.LeaseState;
import org.jspecify.annotations.Nullable;

/**
 * The answer about a lease of several locks.
 *
 * @param lease the lease's id, a UUID
 * @param owner who asked for it, as the client said, if it did
 * @param locks the names of the locks, as they were asked for first
 * @param state HELD when it holds all of them
 * @param fencingToken the decimal token of a holder; a waiting lease has none
 * @param ttl how long the lease lives after a write, such as {@code 30s}
 * @param expiresInMs as that of a lease of one lock
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MultiLease(String lease, @Nullable String owner, List<String> locks, LeaseState state,
		@Nullable String fencingToken, String ttl, long expiresInMs) {

	/** Makes the answer about a lease of several locks out of that about one. */
	public static Answer ifSeveral(boolean several, Answer answer) {
		if (several && answer instanceof Answer.Success success && success.body() instanceof Lease lease) {
			return new Answer.Success(success.status(), new MultiLease(lease.lease(), lease.owner(), lease.locks(),
					lease.state(), lease.fencingToken(), lease.ttl(), lease.expiresInMs()));
		}
		return answer;
	}

}
