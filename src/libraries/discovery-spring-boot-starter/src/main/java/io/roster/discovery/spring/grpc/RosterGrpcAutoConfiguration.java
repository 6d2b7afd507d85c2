package io.roster.discovery.spring.grpc;

import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.lane.CurrentLane;
import io.roster.discovery.spring.loadbalancer.RosterLoadBalancerAutoConfiguration;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/** {@link AutoConfiguration Auto-configuration} for the channels of Spring gRPC. */
@AutoConfiguration(after = RosterLoadBalancerAutoConfiguration.class)
@ConditionalOnClass({ GrpcChannelBuilderCustomizer.class, NameResolver.class })
@ConditionalOnBean(ServiceBalancers.class)
public final class RosterGrpcAutoConfiguration {

	/**
	 * Creates the customizer for {@code discovery:} channels. Attempts are observed only
	 * if there is a unique {@link ObservationRegistry}.
	 */
	@Bean
	<T extends ManagedChannelBuilder<T>> DiscoveryChannels<T> rosterDiscoveryChannels(Environment environment,
			ServiceLookup lookup, ReserveLookup reserves, ServiceBalancers balancers, CurrentLane lane,
			ObjectProvider<ObservationRegistry> observations) {
		return new DiscoveryChannels<>(environment, new DiscoveryBeans(lookup, reserves, balancers,
				observations.getIfUnique(() -> ObservationRegistry.NOOP)), lane);
	}

}
