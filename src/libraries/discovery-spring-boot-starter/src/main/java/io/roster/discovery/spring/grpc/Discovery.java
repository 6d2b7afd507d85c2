package io.roster.discovery.spring.grpc;

import io.grpc.NameResolver;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;

import org.springframework.cloud.client.ServiceInstance;

/**
 * What a channel needs of its application context.
 *
 * @param lookup has the instances at home and in lanes
 * @param reserves has those of other data centres
 * @param balancers chooses among them
 * @param observations gets the attempts
 */
record Discovery(ServiceLookup lookup, ReserveLookup reserves, ServiceBalancers balancers,
		ObservationRegistry observations) {

	static final NameResolver.Args.Key<Discovery> KEY = NameResolver.Args.Key.create(Discovery.class.getName());

	/** A service's gRPC server may be sick while its web server is well. */
	LeastRequests<ServiceInstance> balancer(ServiceInstance instance) {
		return this.balancers.of(instance.getServiceId() + ServiceBalancers.GRPC);
	}

}
