package io.roster.discovery.spring.loadbalancer.instances;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.spring.ServiceLookup;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;

/**
 * The reactive counterpart of {@link MergingDiscoveryClient}.
 */
public final class MergingReactiveDiscoveryClient implements ReactiveDiscoveryClient {

	private final ReactiveDiscoveryClient composite;

	private final MergedInstances merged;

	private MergingReactiveDiscoveryClient(ReactiveDiscoveryClient composite, MergedInstances merged) {
		this.composite = composite;
		this.merged = merged;
	}

	/**
	 * Returns the decorated client, or {@code null} as for
	 * {@link MergingDiscoveryClient#of}.
	 */
	public static @Nullable ReactiveDiscoveryClient of(ReactiveCompositeDiscoveryClient composite,
			ReactiveDiscoveryClient roster, String service, ServiceLookup lookup, Duration cacheTtl) {
		List<ReactiveDiscoveryClient> clients = new ArrayList<>(composite.getDiscoveryClients());
		if (clients.stream()
			.anyMatch((client) -> client instanceof SimpleReactiveDiscoveryClient simple && lists(simple, service))) {
			return null;
		}
		clients.removeIf(SimpleReactiveDiscoveryClient.class::isInstance);
		boolean directoryFirst = clients.indexOf(roster) == 0;
		boolean hasRoster = clients.remove(roster);
		if (!hasRoster || clients.isEmpty()) {
			return null;
		}
		ReactiveDiscoveryClient rest = new ReactiveCompositeDiscoveryClient(clients);
		OtherRegistries others = new OtherRegistries(service,
				Mono.defer(() -> rest.getInstances(service).collectList()));
		return new MergingReactiveDiscoveryClient(composite,
				new MergedInstances(service, lookup, others, directoryFirst, cacheTtl));
	}

	/** This client only reads properties, so it answers at once. */
	private static boolean lists(SimpleReactiveDiscoveryClient client, String service) {
		return Boolean.TRUE.equals(client.getInstances(service).hasElements().toFuture().getNow(false));
	}

	@Override
	public String description() {
		return "Roster and other registries";
	}

	@Override
	public Flux<ServiceInstance> getInstances(String service) {
		if (!service.equals(this.merged.service())) {
			return this.composite.getInstances(service);
		}
		return this.merged.get()
			.switchIfEmpty(Mono.defer(() -> this.composite.getInstances(service).collectList()))
			.flatMapIterable((instances) -> instances);
	}

	@Override
	public Flux<String> getServices() {
		return this.composite.getServices();
	}

}
