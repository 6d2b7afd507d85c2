package io.roster.discovery.spring;

import java.util.List;

import org.apache.curator.x.discovery.ServiceDiscovery;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryClient;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;

/**
 * A {@code DiscoveryClient} that reads Roster's in-memory instance lists rather than
 * querying ZooKeeper.
 * <p>
 * {@link #getInstances} returns the instances that are UP and have a host and a port. The
 * first call for a service blocks for up to 3 seconds while its instances are read.
 * During startup, {@link #getInstances} and {@link #getServices} also wait up to
 * {@code roster.discovery.startup-wait} for the first response from ZooKeeper. If
 * ZooKeeper does not respond in time, they return the data that is available, which may
 * be an empty list.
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

	/**
	 * Returns the names of the services that have instances of any status. Names that
	 * include a lane, such as {@code orders@canary}, are omitted.
	 */
	@Override
	public List<String> getServices() {
		return this.lookup.services();
	}

}
