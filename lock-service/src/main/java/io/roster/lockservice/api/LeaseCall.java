package io.roster.lockservice.api;

import java.time.Duration;

import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import org.jspecify.annotations.Nullable;

/** A call that acquires, renews or releases a lease, whichever way it has come. */
sealed interface LeaseCall {

	/**
	 * Acquires, or extends the TTL.
	 *
	 * @param request what the client asks for
	 * @param several whether the call has come to {@code /multi-locks}, also for one lock
	 */
	record Acquire(AcquireRequest request, boolean several) implements LeaseCall {
	}

	/**
	 * Renews.
	 *
	 * @param claim the lease; without a lock if the call has come to {@code /multi-locks}
	 * @param fencingToken the token that the holder was given
	 * @param endAfter makes this renewal the last one
	 */
	record Renew(Claim claim, @Nullable String fencingToken, @Nullable Duration endAfter) implements LeaseCall {
	}

	/**
	 * Releases.
	 *
	 * @param claim the lease
	 */
	record Release(Claim claim) implements LeaseCall {
	}

}
