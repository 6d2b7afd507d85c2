package io.roster.locks.replica;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Journal;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.store.LockStore;

/** Replicas on an ensemble in memory, without timers. */
final class MemoryReplica {

	/** The floor follows the date, and a seed must always give the same history. */
	private static final Clock DATE = Clock.fixed(Instant.parse("2026-06-01T00:00:00Z"), ZoneOffset.UTC);

	private MemoryReplica() {
	}

	static Replica over(MemoryConnection connection, LongSupplier ticker, LeaseDriver.Protocol protocol) {
		LockOptions options = LockOptions.defaults();
		return new Replica(
				new LockStore(connection.mirror(options.root(), MirrorOptions.namesOnly()), connection::znodes, false),
				options, ticker, DATE,
				new AuditRecords(new Journal(connection.mirror(AuditRecords.ROOT), connection::znodes),
						Clock.systemUTC()),
				1L << 30, protocol);
	}

}
