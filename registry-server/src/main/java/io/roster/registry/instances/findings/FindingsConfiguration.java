package io.roster.registry.instances.findings;

import java.time.Clock;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.instances.status.InstanceFaults;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration of the {@link ServiceFindings}, with the system's clock.
 */
@Configuration(proxyBeanMethods = false)
class FindingsConfiguration {

	@Bean
	ServiceFindings serviceFindings(Directory directory, InstanceHistory history, InstanceFaults faults,
			LaneShares shares, MeterRegistry meters) {
		return new ServiceFindings(directory, history, faults, shares, meters, Clock.systemUTC());
	}

}
