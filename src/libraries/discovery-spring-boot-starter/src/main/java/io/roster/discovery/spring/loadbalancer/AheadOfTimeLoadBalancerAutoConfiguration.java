package io.roster.discovery.spring.loadbalancer;

import java.util.Map;
import java.util.stream.Stream;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for load balancing in applications with
 * ahead-of-time processing, for example native images.
 */
@AutoConfiguration(before = LoadBalancerAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBooleanProperty(AbstractAotProcessor.AOT_PROCESSING)
@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.enabled", matchIfMissing = true)
public final class AheadOfTimeLoadBalancerAutoConfiguration {

	/**
	 * Creates a factory whose load balancers are processed at build time: one for each
	 * service that has its own properties or configuration, and one for all other
	 * services.
	 */
	@Bean
	@ConditionalOnMissingBean
	LoadBalancerClientFactory rosterLoadBalancerClientFactory(LoadBalancerClientsProperties properties,
			ObjectProvider<LoadBalancerClientSpecification> configurations, Environment environment) {
		LoadBalancerClientFactory factory = new AnyServiceClientFactory(properties, Map.of());
		Stream<LoadBalancerClientSpecification> processed = Stream
			.concat(Stream.of(AnyServiceClientFactory.ANY), servicesWithProperties(environment))
			.map((service) -> new LoadBalancerClientSpecification(service, new Class<?>[0]));
		// The last specification of a service wins, so the application's own
		// configurations come last.
		factory.setConfigurations(Stream.concat(processed, configurations.stream()).toList());
		return factory;
	}

	private static Stream<String> servicesWithProperties(Environment environment) {
		return Binder.get(environment)
			.bind("spring.cloud.loadbalancer.clients", Bindable.mapOf(String.class, Object.class))
			.map((services) -> services.keySet().stream())
			.orElse(Stream.empty());
	}

}
