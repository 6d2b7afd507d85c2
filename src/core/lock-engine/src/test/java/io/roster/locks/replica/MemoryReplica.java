package io.roster.locks.replica;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Journal;
import io.roster.coordination.znode.Znodes;
import io.roster.locks.audit.AuditRecords;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.store.LockStore;

/** Replicas on an ensemble in memory, without timers. */
final class MemoryReplica {

	/** The floor follows the date, and a seed must always give the same history. */
	private static final Clock DATE = Clock.fixed(Instant.parse("2026-06-01T00:00:00Z"), ZoneOffset.UTC);

	private MemoryReplica() {
	}

	/**
	 * Stores a floor that cannot rise, because higher tokens would not fit into 63 bits.
	 * A new connection then neither changes the tokens nor delays a grant.
	 */
	static void storeHighestFloor(Znodes znodes) {
		FencingFloor highest = new FencingFloor(0, (1L << 31) - (1L << 16));
		znodes.ensure(highest.paths(LockOptions.defaults().root()).get(0), ZnodeGrant.SHARED).join();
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
