package io.roster.lockservice.tasks;

import io.roster.locks.RunLease;

/**
 * A run whose lease exists now.
 *
 * @param isRenewed whether the client renews the lease, which it does not do for ShedLock
 */
record LeasedRun(StoredRun stored, RunLease lease, boolean isRenewed) {

	boolean holds() {
		return this.lease.held() != null;
	}

}
