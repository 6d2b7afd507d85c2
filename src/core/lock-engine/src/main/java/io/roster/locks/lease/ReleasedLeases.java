package io.roster.locks.lease;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.Claim;
import org.jspecify.annotations.Nullable;

/**
 * A bounded record of the leases that clients have released at this replica. A client
 * only uses the id of a released lease to repeat the release. A node that appears for
 * such a lease therefore belongs to a delayed call, and is released again. Confined to
 * the serial executor.
 */
final class ReleasedLeases {

	/**
	 * The maximum number of claims, which take about 10 MB. Calls are only delayed by
	 * seconds.
	 */
	private static final int MAX_CLAIMS = 50_000;

	/**
	 * The claims by lease id, oldest first.
	 */
	private final Map<UUID, Claim> claims = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<UUID, Claim> eldest) {
			return size() > MAX_CLAIMS;
		}

	};

	/**
	 * Records a release, replacing any earlier claim for the lease. Evicts the oldest
	 * claim if the limit is exceeded.
	 */
	void add(Claim claim) {
		this.claims.put(claim.lease(), claim);
	}

	/**
	 * Returns the claim with which the lease was released, or {@code null} if no release
	 * is recorded.
	 */
	@Nullable Claim find(UUID lease) {
		return this.claims.get(lease);
	}

	/**
	 * Returns whether the lease of the given acquire has already been released with the
	 * same claim.
	 */
	boolean isAlreadyReleased(PendingRequest.Acquire request) {
		return Objects.equals(find(request.request().lease()), request.request().claim());
	}

}
