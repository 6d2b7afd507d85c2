package io.roster.registry.instances.registration;

import java.time.Clock;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.znode.Znodes;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration of the beans that store, mirror and expire registrations over HTTP.
 */
@Configuration(proxyBeanMethods = false)
class RegistrationConfiguration {

	/**
	 * The bean name and qualifier of the mirror of the registration records.
	 */
	static final String RECORDS = "registrationRecords";

	/**
	 * Creates the mirror of the registration records, including their data. The bean is
	 * injected only by its qualifier.
	 */
	@Bean(name = RECORDS, defaultCandidate = false)
	@Qualifier(RECORDS)
	Mirror records(Coordination coordination) {
		return coordination.mirror(RegistrationRecord.ROOT, MirrorOptions.withData());
	}

	/**
	 * Creates the table that joins the two mirrors. Its requests to ZooKeeper use the
	 * session that both mirrors share, and fail while either is disconnected.
	 */
	@Bean
	RegistrationTable registrationTable(@Qualifier("rosterDiscoveryMirror") Mirror instances,
			@Qualifier(RECORDS) Mirror records) {
		return new RegistrationTable(instances, records, () -> Znodes.inStepWith(records, instances));
	}

	/**
	 * Creates the {@link Registrations}, and registers a gauge for the number of
	 * instances that are registered over HTTP.
	 */
	@Bean
	Registrations registrations(RegistrationTable table, RegistrationLimits limits, MeterRegistry meters) {
		Gauge.builder("roster.registrations", table, RegistrationTable::size)
			.description("Instances that are registered over HTTP")
			.register(meters);
		return new Registrations(table, limits, System::nanoTime, Clock.systemUTC());
	}

	/**
	 * Creates the {@link RegistrationExpiry} and starts its thread.
	 */
	@Bean
	RegistrationExpiry registrationExpiry(RegistrationTable table, Registrations registrations) {
		return RegistrationExpiry.startThread(table, registrations, System::nanoTime, Clock.systemUTC());
	}

}
