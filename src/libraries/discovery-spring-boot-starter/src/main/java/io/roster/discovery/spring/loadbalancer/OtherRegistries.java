package io.roster.discovery.spring.loadbalancer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;

/**
 * The instances of one service that the application's other discovery clients know, for
 * example those that are still registered at Eureka. So a service can move from one
 * registry to another. Such a client may send a request for each answer. So it is asked
 * once a second at most, on a thread of its own. When it fails, its last answer stays.
 */
final class OtherRegistries {

	private static final Logger logger = LoggerFactory.getLogger(OtherRegistries.class);

	private static final Duration FRESH = Duration.ofSeconds(1);

	private static final Duration BOUND = Duration.ofSeconds(5);

	private static final long OLD_NANOS = Duration.ofSeconds(30).toNanos();

	/**
	 * Eureka's clients read their lists every 30 s, so they still list an instance that
	 * has stopped. For this time after an instance has left the directory, the directory
	 * is right.
	 */
	private static final long OUTDATED_NANOS = Duration.ofSeconds(90).toNanos();

	private final String service;

	private final List<DiscoveryClient> clients;

	private final Mono<List<ServiceInstance>> instances;

	private volatile List<ServiceInstance> last = List.of();

	private volatile long lastAt = System.nanoTime();

	private volatile boolean failing;

	/** By endpoint, when the directory last had it. */
	private final Map<String, Long> lastRegistered = new ConcurrentHashMap<>();

	private volatile @Nullable Merged merged;

	OtherRegistries(String service, List<DiscoveryClient> clients) {
		this.service = service;
		this.clients = clients;
		this.instances = Mono
			.fromCallable(() -> clients.stream().flatMap((client) -> client.getInstances(service).stream()).toList())
			.subscribeOn(Schedulers.boundedElastic())
			.timeout(BOUND)
			.doOnNext((answer) -> {
				this.last = answer;
				this.lastAt = System.nanoTime();
				this.failing = false;
			})
			.onErrorResume((failure) -> {
				if (!this.failing) {
					logger.warn("Another registry does not answer for {}: its last known instances are used", service,
							failure);
				}
				this.failing = true;
				return Mono.just(this.last);
			})
			.cache(FRESH);
	}

	/**
	 * Whether nobody but the directory can have instances. Spring Cloud always adds a
	 * {@link SimpleDiscoveryClient}, which reads the properties at each call.
	 */
	boolean isEmpty() {
		for (DiscoveryClient client : this.clients) {
			if (!(client instanceof SimpleDiscoveryClient) || !client.getInstances(this.service).isEmpty()) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Adds the instances that only another registry knows. What the directory says about
	 * an instance counts, also that it is draining.
	 * @param routable the instances of the directory that requests may be sent to. If
	 * there are none, this waits for an answer of the other registries
	 * @param all all instances of the directory
	 * @return for a second the same list, if nothing changes
	 */
	Mono<List<ServiceInstance>> addTo(List<ServiceInstance> routable, List<Instance> all) {
		return routable.isEmpty() ? this.instances.map((others) -> merge(routable, all, others))
				: Mono.just(merge(routable, all, last()));
	}

	private List<ServiceInstance> merge(List<ServiceInstance> routable, List<Instance> all,
			List<ServiceInstance> others) {
		if (others.isEmpty()) {
			return routable;
		}
		long now = System.nanoTime();
		Merged known = this.merged;
		if (known != null && known.isOf(routable, all, others) && now - known.at < FRESH.toNanos()) {
			return known.instances;
		}
		Set<String> registered = all.stream()
			.map((each) -> each.address() + ':' + each.port())
			.collect(Collectors.toSet());
		registered.forEach((endpoint) -> this.lastRegistered.put(endpoint, now));
		this.lastRegistered.values().removeIf((last) -> now - last > OUTDATED_NANOS);
		List<ServiceInstance> unregistered = others.stream()
			.filter((each) -> !registered.contains(endpoint(each)))
			.toList();
		List<ServiceInstance> onlyThere = unregistered.stream()
			.filter((each) -> !this.lastRegistered.containsKey(endpoint(each)))
			.toList();
		// An instance that went back to the other registry may be the only one.
		List<ServiceInstance> instances = (routable.isEmpty() && onlyThere.isEmpty()) ? List.copyOf(unregistered)
				: Stream.concat(routable.stream(), onlyThere.stream()).collect(Collectors.toUnmodifiableList());
		this.merged = new Merged(routable, all, others, now, instances);
		return instances;
	}

	private static String endpoint(ServiceInstance instance) {
		return instance.getHost() + ':' + instance.getPort();
	}

	/**
	 * The last answer, without a wait for a newer one. It is empty if nobody has asked
	 * for long, because other programs may have these addresses by now.
	 */
	private List<ServiceInstance> last() {
		boolean old = !this.failing && System.nanoTime() - this.lastAt > OLD_NANOS;
		Disposable unused = this.instances.subscribe();
		return old ? List.of() : this.last;
	}

	/** A list, and the three lists that it was made of. */
	private record Merged(List<ServiceInstance> routable, List<Instance> all, List<ServiceInstance> others, long at,
			List<ServiceInstance> instances) {

		boolean isOf(List<ServiceInstance> routable, List<Instance> all, List<ServiceInstance> others) {
			return this.routable == routable && this.all == all && this.others == others;
		}

	}

}
