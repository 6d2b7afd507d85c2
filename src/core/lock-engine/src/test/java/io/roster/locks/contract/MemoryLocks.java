package io.roster.locks.contract;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.MirrorOptions;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.replica.LockOptions;
import io.roster.locks.replica.ZooKeeperLocks;

/** Locks on an ensemble in the memory of this process. */
public final class MemoryLocks {

	private MemoryLocks() {
	}

	/**
	 * Starts one replica. Only one at a time may use the ensemble.
	 * @param ensemble the ensemble
	 * @return the replica
	 */
	public static ZooKeeperLocks over(MemoryEnsemble ensemble) {
		LockOptions options = LockOptions.defaults();
		MemoryConnection connection = new MemoryConnection(ensemble, false);
		return ZooKeeperLocks.create(connection.mirror(options.root(), MirrorOptions.namesOnly()),
				connection.mirror(AuditRecords.ROOT), connection::znodes, options);
	}

}
