package io.roster.discovery.spring.loadbalancer.instances;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.support.Futures;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Merges the instances of one service in the directory and in other registries, for
 * Spring Cloud's suppliers. These suppliers may cache a list, and filter it by its
 * metadata. So the first list must be complete, and an instance in two registries keeps
 * the description of the registry that precedes in Spring Cloud's order.
 *
 * @param directoryFirst whether Roster's discovery client precedes the other clients
 * @param cacheTtl how long Spring Cloud may keep a list
 */
record MergedInstances(String service, ServiceLookup lookup, OtherRegistries others, boolean directoryFirst,
		Duration cacheTtl) {

	/** How long a slow registry may delay a request that the directory can serve. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	/**
	 * Returns the merged list, or an empty {@code Mono} if the directory has no instance
	 * of any status.
	 */
	Mono<List<ServiceInstance>> get() {
		return this.lookup.ready(this.service).then(Mono.defer(() -> {
			if (!isInDirectory()) {
				return Mono.empty();
			}
			return recent().timeout(maxWait(), Mono.fromSupplier(this.others::stopWaiting)).map(this::merge);
		}));
	}

	/**
	 * Returns what {@link #get()} would emit, or {@code null}. Spring Cloud also calls a
	 * blocking client on Reactor's parallel scheduler, so this wait must not depend on
	 * that scheduler, as {@code get()} does.
	 */
	@Nullable List<ServiceInstance> await() {
		this.lookup.awaitReady(this.service);
		if (!isInDirectory()) {
			return null;
		}
		CompletableFuture<List<ServiceInstance>> inOthers = recent().toFuture();
		Futures.await(inOthers, maxWait());
		return merge(inOthers.isDone() ? inOthers.getNow(List.of()) : this.others.stopWaiting());
	}

	private Mono<List<ServiceInstance>> recent() {
		return this.others.recent(this.lookup.routable(this.service), this.cacheTtl);
	}

	private boolean isInDirectory() {
		return !this.lookup.all(this.service).instances().isEmpty();
	}

	private Duration maxWait() {
		boolean directorySuffices = this.directoryFirst && !this.lookup.routable(this.service).isEmpty();
		if (directorySuffices || this.others.hasUsableResult()) {
			return MAX_WAIT;
		}
		// The query's own timeout comes first, because it yields the last result.
		return OtherRegistries.QUERY_TIMEOUT.plus(MAX_WAIT);
	}

	private List<ServiceInstance> merge(List<ServiceInstance> inOthers) {
		List<ServiceInstance> merged = this.others.merge(this.lookup.routable(this.service),
				this.lookup.all(this.service).instances(), inOthers);
		if (this.directoryFirst) {
			return merged;
		}
		Map<String, ServiceInstance> byEndpoint = new HashMap<>();
		for (ServiceInstance instance : inOthers) {
			byEndpoint.put(OtherRegistries.endpoint(instance), instance);
		}
		return merged.stream().map((each) -> byEndpoint.getOrDefault(OtherRegistries.endpoint(each), each)).toList();
	}

}
