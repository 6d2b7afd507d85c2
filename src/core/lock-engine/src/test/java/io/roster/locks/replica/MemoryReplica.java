package io.roster.locks.replica;

import java.time.Clock;
import java.util.function.LongSupplier;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Journal;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.store.LockStore;

/** Replicas on an ensemble in memory, without timers. */
final class MemoryReplica {

	private MemoryReplica() {
	}

	static Replica over(MemoryConnection connection, LongSupplier ticker, LeaseDriver.Protocol protocol) {
		LockOptions options = LockOptions.defaults();
		return new Replica(
				new LockStore(connection.mirror(options.root(), MirrorOptions.namesOnly()), connection::znodes, false),
				options, ticker, Clock.systemUTC(),
				new AuditRecords(new Journal(connection.mirror(AuditRecords.ROOT), connection::znodes),
						Clock.systemUTC()),
				1L << 30, protocol);
	}

}
