package io.roster.discovery.spring.loadbalancer;

import java.util.List;

import io.roster.discovery.spring.ServiceLookup;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * Gives the load balancer the directory's list as it is at each request, with no cache
 * and no change of threads. {@link OtherRegistries} add their instances.
 */
record DirectoryInstanceListSupplier(String service, ServiceLookup lookup,
		OtherRegistries others) implements ServiceInstanceListSupplier {

	@Override
	public String getServiceId() {
		return this.service;
	}

	@Override
	public Flux<List<ServiceInstance>> get() {
		return this.lookup.ready(this.service).thenMany(Flux.defer(() -> {
			List<ServiceInstance> routable = this.lookup.routable(this.service);
			return this.others.isEmpty() ? Flux.just(routable)
					: this.others.addTo(routable, this.lookup.all(this.service).instances()).flux();
		}));
	}

	/** Returns what {@link #get()} would emit, or {@code null} if it may have to wait. */
	@Nullable List<ServiceInstance> getNow() {
		return this.others.isEmpty() ? this.lookup.routableIfLoaded(this.service) : null;
	}

}
