package io.roster.discovery.spring.actuate;

import java.util.List;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.spring.RosterDiscoveryAutoConfiguration;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.RosterLoadBalancerAutoConfiguration;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.jmx.JmxOperation;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * {@link AutoConfiguration Auto-configuration} for the health indicator {@code roster},
 * the Actuator endpoint {@code roster}, and the metrics of discovery. Each part needs the
 * matching library in the application. Also makes the endpoint {@code serviceregistry}
 * read-only by default.
 */
@AutoConfiguration(after = { RosterDiscoveryAutoConfiguration.class, RosterLoadBalancerAutoConfiguration.class })
@ConditionalOnBean({ Directory.class, Coordination.class })
@Import(DiscoveryState.class)
public final class RosterActuatorAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
	static class HealthConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "rosterHealthIndicator")
		@ConditionalOnEnabledHealthIndicator("roster")
		RosterDiscoveryHealthIndicator rosterHealthIndicator(DiscoveryState state) {
			return new RosterDiscoveryHealthIndicator(state);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnAvailableEndpoint
		RosterEndpoint rosterEndpoint(DiscoveryState state, ServiceLookup lookup,
				ObjectProvider<ServiceBalancers> balancers) {
			return new RosterEndpoint(state, lookup, balancers.getIfAvailable());
		}

		@Bean
		ServiceRegistryWriteFilter<WebOperation> rosterServiceRegistryWebFilter(ApplicationContext context) {
			return new ServiceRegistryWriteFilter<>(context, "management.endpoints.web.exposure.include");
		}

		@Bean
		ServiceRegistryWriteFilter<JmxOperation> rosterServiceRegistryJmxFilter(ApplicationContext context) {
			return new ServiceRegistryWriteFilter<>(context, "management.endpoints.jmx.exposure.include");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean(destroyMethod = "close")
		@ConditionalOnMissingBean
		DiscoveryMetrics rosterDiscoveryMetrics(DiscoveryState state,
				@Qualifier(RosterDiscoveryAutoConfiguration.MIRROR) ObjectProvider<Mirror> mirror,
				@Qualifier(RosterDiscoveryAutoConfiguration.CURATOR_MIRROR) ObjectProvider<Mirror> curatorMirror) {
			List<Mirror> mirrors = Stream.concat(mirror.stream(), curatorMirror.stream()).toList();
			return new DiscoveryMetrics(state, mirrors);
		}

		@Bean
		@ConditionalOnMissingBean
		EjectionMeters rosterEjectionMeters(ObjectProvider<MeterRegistry> registries, Directory directory) {
			return new EjectionMeters(registries, directory);
		}

	}

}
