package io.roster.discovery.spring;

import java.util.List;

import org.apache.curator.x.discovery.ServiceDiscovery;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;

/**
 * The {@code DiscoveryClient} of applications with Roster. It reads the lists in memory,
 * and not ZooKeeper.
 * <p>
 * {@link #getInstances} returns the instances that are UP and have a host and a port. The
 * first call for a service blocks until its instances are read, for 3 s at most. While
 * the application starts, both methods also wait for the first answer of ZooKeeper, for
 * {@code roster.discovery.startup-wait} at most. If ZooKeeper does not answer in time,
 * they return what is known, or an empty list.
 */
public final class RosterDiscoveryClient extends ZookeeperDiscoveryClient {

	private final ServiceLookup lookup;

	RosterDiscoveryClient(ServiceLookup lookup, ServiceDiscovery<ZookeeperInstance> serviceDiscovery,
			ZookeeperDependencies dependencies, ZookeeperDiscoveryProperties properties) {
		super(serviceDiscovery, dependencies, properties);
		this.lookup = lookup;
	}

	@Override
	public String description() {
		return "Roster Discovery Client";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		return this.lookup.routable(serviceId);
	}

	@Override
	public List<String> getServices() {
		return this.lookup.services();
	}

}
