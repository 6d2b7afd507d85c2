package io.roster.locks.lease;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.roster.locks.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The leases that their clients have released at this replica. A client uses the id of a
 * released lease for nothing but another release. So a node that appears for such a lease
 * belongs to a call that was late, and is released again. Confined to the serial
 * executor.
 */
final class ReleasedLeases {

	/** A call is late by seconds. So many claims take about 10 MB. */
	private static final int MOST = 50_000;

	/** The longest ago first. */
	private final Map<UUID, Claim> claims = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<UUID, Claim> eldest) {
			return size() > MOST;
		}

	};

	void add(Claim claim) {
		this.claims.put(claim.lease(), claim);
	}

	/** By which claim a lease was released, {@code null} if it was not. */
	@Nullable Claim find(UUID lease) {
		return this.claims.get(lease);
	}

	/** Whether an acquire comes after the release of its lease. */
	boolean isLate(PendingRequest.Acquire request) {
		return Objects.equals(find(request.request().lease()), request.request().claim());
	}

}
