package io.roster.discovery.spring.loadbalancer.instances;

import java.util.List;

import io.roster.discovery.spring.ServiceLookup;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * Supplies the load balancer with the directory's current instances for each request,
 * without caching or switching threads. Adds the instances from {@link OtherRegistries}.
 */
public record DirectoryInstanceListSupplier(String service, ServiceLookup lookup,
		OtherRegistries others) implements ServiceInstanceListSupplier {

	@Override
	public String getServiceId() {
		return this.service;
	}

	@Override
	public Flux<List<ServiceInstance>> get() {
		return this.lookup.ready(this.service).thenMany(Flux.defer(() -> {
			List<ServiceInstance> routable = this.lookup.routable(this.service);
			if (this.others.isEmpty()) {
				return Flux.just(routable);
			}
			return this.others.addTo(routable, this.lookup.all(this.service).instances()).flux();
		}));
	}

	/**
	 * Returns the list that {@link #get()} would emit, or {@code null} if the service is
	 * not loaded yet or other registries must be consulted.
	 */
	public @Nullable List<ServiceInstance> getNow() {
		if (!this.others.isEmpty()) {
			return null;
		}
		return this.lookup.routableIfLoaded(this.service);
	}

}
