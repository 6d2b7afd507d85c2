package io.roster.registry.instances.registration;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

import io.roster.coordination.MemoryConnection;
import io.roster.coordination.MemoryEnsemble;
import io.roster.coordination.Mirror;

import org.springframework.util.unit.DataSize;

/** The registrations of one replica, on a connection that passes messages by hand. */
final class SimulatedReplica {

	static final String INSTANCES = "/servers";

	final MemoryConnection connection;

	final RegistrationTable table;

	final Registrations registrations;

	final RegistrationExpiry expiry;

	SimulatedReplica(MemoryEnsemble ensemble, LongSupplier ticker, Clock clock) {
		this(new MemoryConnection(ensemble, true), Map.of(), ticker, clock);
	}

	/**
	 * Creates a replica that mirrors some roots over other connections, which may lag.
	 */
	SimulatedReplica(MemoryConnection connection, Map<String, MemoryConnection> byRoot, LongSupplier ticker,
			Clock clock) {
		this.connection = connection;
		Mirror instances = byRoot.getOrDefault(INSTANCES, connection).mirror(INSTANCES);
		Mirror records = byRoot.getOrDefault(RegistrationRecord.ROOT, connection).mirror(RegistrationRecord.ROOT);
		this.table = new RegistrationTable(instances, records, this.connection::znodes);
		RegistrationLimits limits = new RegistrationLimits(this.table,
				new RegistrationProperties(Duration.ofSeconds(30), Duration.ofSeconds(1), Duration.ofDays(1),
						DataSize.ofKilobytes(768), DataSize.ofMegabytes(32), 75));
		this.registrations = new Registrations(this.table, limits, ticker, clock);
		this.expiry = new RegistrationExpiry(this.table, this.registrations, ticker, clock, Runnable::run);
		this.expiry.start();
	}

}
