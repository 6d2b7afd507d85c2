package io.roster.discovery.spring.grpc;

import io.grpc.NameResolver;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.loadbalancer.ServiceBalancers;

import org.springframework.cloud.client.ServiceInstance;

/**
 * The beans that a channel needs from its application context.
 *
 * @param lookup the source of the local instances, including those in lanes
 * @param reserves the source of the instances in other data centres
 * @param balancers the load balancers that choose among the instances
 * @param observations the registry in which attempts are observed
 */
record DiscoveryBeans(ServiceLookup lookup, ReserveLookup reserves, ServiceBalancers balancers,
		ObservationRegistry observations) {

	static final NameResolver.Args.Key<DiscoveryBeans> KEY = NameResolver.Args.Key
		.create(DiscoveryBeans.class.getName());

	/**
	 * Returns the gRPC load balancer of the instance's service. gRPC has a separate
	 * balancer, because a gRPC server can fail while the web server of the same instance
	 * is healthy.
	 */
	LeastRequests<ServiceInstance> balancer(ServiceInstance instance) {
		return this.balancers.of(instance.getServiceId() + ServiceBalancers.GRPC);
	}

}
