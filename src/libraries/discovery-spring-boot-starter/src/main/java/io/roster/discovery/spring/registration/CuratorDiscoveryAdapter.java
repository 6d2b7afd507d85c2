package io.roster.discovery.spring.registration;

import java.util.Collection;

import io.roster.discovery.spring.DirectoryServiceCache;
import io.roster.discovery.spring.RosterServiceInstance;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.ServiceNames;
import io.roster.discovery.spring.support.Warnings;
import org.apache.curator.x.discovery.ServiceCacheBuilder;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceProviderBuilder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;

/**
 * Roster's implementation of Curator's {@link ServiceDiscovery}, which Spring Cloud
 * ZooKeeper uses to register the application.
 * <p>
 * {@link #registerService} does not register immediately: Spring Cloud calls it when the
 * web server starts listening, and Roster registers the application once it is ready. The
 * query methods read the in-memory lists and return instances of any status. They can
 * block as described in {@link ServiceLookup}.
 */
final class CuratorDiscoveryAdapter implements ServiceDiscovery<ZookeeperInstance> {

	private static final Logger logger = LoggerFactory.getLogger(CuratorDiscoveryAdapter.class);

	private final ApplicationRegistration registration;

	private final ServiceLookup lookup;

	private final boolean registersInCuratorLayout;

	CuratorDiscoveryAdapter(ApplicationRegistration registration, ServiceLookup lookup,
			boolean registersInCuratorLayout) {
		this.registration = registration;
		this.lookup = lookup;
		this.registersInCuratorLayout = registersInCuratorLayout;
	}

	/**
	 * Does nothing, because the underlying beans have their own lifecycle.
	 */
	@Override
	public void start() {
	}

	/**
	 * Adds the instance to the application's registration, or updates it if its id is
	 * known. The instance is validated immediately, and written to ZooKeeper once the
	 * application is ready.
	 * @throws IllegalArgumentException if the name or the data is not valid
	 */
	@Override
	public void registerService(ServiceInstance<ZookeeperInstance> service) {
		this.registration.put(withServiceName(service));
		Warnings.check(() -> warnOfCallers(service));
	}

	private void warnOfCallers(ServiceInstance<ZookeeperInstance> service) {
		boolean isNested = service.getName().lastIndexOf('/') > 0;
		if (isNested && this.registersInCuratorLayout) {
			logger.warn("The service {} registers as {}. Callers without Roster do not find it under its path: "
					+ "move them to Roster first", service.getName(), ServiceNames.ofPath(service.getName()));
		}
		try {
			RosterServiceInstance.checkUriSpec(service);
		}
		catch (IllegalArgumentException ex) {
			logger.warn("Callers with Roster ignore the uri-spec of the service {}: {}", service.getName(),
					ex.getMessage());
		}
	}

	/**
	 * Behaves like {@link #registerService}, so an unknown instance is added.
	 */
	@Override
	public void updateService(ServiceInstance<ZookeeperInstance> service) {
		this.registration.put(withServiceName(service));
	}

	/** The name is a path when {@code spring.cloud.zookeeper.prefix} is set. */
	private static ServiceInstance<ZookeeperInstance> withServiceName(ServiceInstance<ZookeeperInstance> service) {
		String name = ServiceNames.ofPath(service.getName());
		if (name.equals(service.getName())) {
			return service;
		}
		return new ServiceInstance<>(name, service.getId(), service.getAddress(), service.getPort(),
				service.getSslPort(), service.getPayload(), service.getRegistrationTimeUTC(), service.getServiceType(),
				service.getUriSpec());
	}

	/**
	 * Removes the instance with the same id from the application's registration, and
	 * starts to deregister it without waiting for ZooKeeper. Ignores an instance that
	 * this application has not added.
	 */
	@Override
	public void unregisterService(ServiceInstance<ZookeeperInstance> service) {
		this.registration.remove(service);
	}

	/**
	 * Returns the names of the services that have instances. Names that include a lane,
	 * such as {@code orders@canary}, are omitted.
	 */
	@Override
	public Collection<String> queryForNames() {
		return this.lookup.services();
	}

	/**
	 * Returns the service's instances of any status, omitting those without a host.
	 */
	@Override
	public Collection<ServiceInstance<ZookeeperInstance>> queryForInstances(String name) {
		return RosterServiceInstance.toCurator(this.lookup.all(name));
	}

	@Override
	public @Nullable ServiceInstance<ZookeeperInstance> queryForInstance(String name, String id) {
		return queryForInstances(name).stream()
			.filter((instance) -> instance.getId().equals(id))
			.findFirst()
			.orElse(null);
	}

	@Override
	public ServiceCacheBuilder<ZookeeperInstance> serviceCacheBuilder() {
		return new DirectoryServiceCache.Builder(this.lookup);
	}

	@Override
	public ServiceProviderBuilder<ZookeeperInstance> serviceProviderBuilder() {
		throw new UnsupportedOperationException(
				"Roster does not support Curator's ServiceProvider: use the load balancer or the DiscoveryClient");
	}

	/**
	 * Does nothing, because the underlying beans have their own lifecycle.
	 */
	@Override
	public void close() {
	}

}
