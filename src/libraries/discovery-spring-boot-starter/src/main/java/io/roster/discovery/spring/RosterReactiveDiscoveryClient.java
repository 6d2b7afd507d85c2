package io.roster.discovery.spring;

import org.apache.curator.x.discovery.ServiceDiscovery;
import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;
import org.springframework.cloud.zookeeper.discovery.reactive.ZookeeperReactiveDiscoveryClient;

/**
 * A reactive discovery client that reads the in-memory directory on the subscribing
 * thread rather than querying ZooKeeper. If the data is not loaded yet, the client first
 * waits for it without blocking.
 */
final class RosterReactiveDiscoveryClient extends ZookeeperReactiveDiscoveryClient {

	private final ServiceLookup lookup;

	RosterReactiveDiscoveryClient(ServiceLookup lookup, ServiceDiscovery<ZookeeperInstance> serviceDiscovery,
			ZookeeperDependencies dependencies, ZookeeperDiscoveryProperties properties) {
		super(serviceDiscovery, dependencies, properties);
		this.lookup = lookup;
	}

	@Override
	public String description() {
		return "Roster Reactive Discovery Client";
	}

	/**
	 * Emits the instances that are UP and have a host and a port, once the service is
	 * loaded or the wait has timed out.
	 */
	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return this.lookup.ready(serviceId)
			.thenMany(Flux.defer(() -> Flux.fromIterable(this.lookup.routable(serviceId))));
	}

	/**
	 * Emits the names of the services, without lanes, once they are loaded or the startup
	 * wait has elapsed.
	 */
	@Override
	public Flux<String> getServices() {
		return this.lookup.ready().thenMany(Flux.defer(() -> Flux.fromIterable(this.lookup.services())));
	}

}
