package io.roster.discovery.spring.loadbalancer.instances;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;

/**
 * Provides the instances of one service from the application's other discovery clients,
 * for example instances that are still registered with Eureka. This allows a service to
 * migrate between registries.
 * <p>
 * Such a client may send a request for each lookup, so it is queried at most once a
 * second, on a separate thread. If a query fails, the last result remains in use.
 * <p>
 * Lookups that are less than a second apart share a result, which can delay a change in
 * the other registry by 2 s. If that registry is slow, a lookup after a longer pause may
 * also get the result of the previous lookup's query.
 */
public final class OtherRegistries {

	private static final Logger logger = LoggerFactory.getLogger(OtherRegistries.class);

	private static final Duration CACHE_DURATION = Duration.ofSeconds(1);

	static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

	/** A registry that needs longer for a response counts as slow. */
	private static final long QUICK_RESPONSE_MILLIS = 50;

	private static final long MAX_RESULT_AGE_NANOS = Duration.ofSeconds(30).toNanos();

	/**
	 * The time for which other registries' entries for an instance are ignored after it
	 * has left the directory. Eureka clients refresh their lists every 30 s, so they
	 * continue to list an instance that has stopped.
	 */
	private static final long OUTDATED_NANOS = Duration.ofSeconds(90).toNanos();

	/** The clock that also measures the timeout and the cache of the query. */
	private final Scheduler clock = Schedulers.parallel();

	private final BooleanSupplier empty;

	private final Mono<List<ServiceInstance>> instances;

	private volatile List<ServiceInstance> lastResult = List.of();

	private volatile long lastResultNanos = nanoTime();

	private volatile long lastUseNanos = nanoTime();

	private volatile List<ServiceInstance> routableAtLastUse = List.of();

	/** Whether {@link #recent} waits for the next response. */
	private volatile boolean outdated = true;

	private volatile boolean answered;

	private volatile boolean slow;

	/** Whether the last query ran in the background, and found other instances. */
	private volatile boolean changed;

	private volatile boolean failing;

	/**
	 * The {@link #nanoTime()} at which each endpoint was last seen in the directory.
	 */
	private final Map<String, Long> lastRegistered = new ConcurrentHashMap<>();

	private volatile @Nullable Merged merged;

	/**
	 * Prepares the cached query of the given clients without running it. A query that
	 * fails or times out yields the last result, and only the first of consecutive
	 * failures is logged.
	 */
	public OtherRegistries(String service, List<DiscoveryClient> clients) {
		this(service, Mono.fromCallable(() -> queryAll(clients, service)), () -> areEmpty(clients, service));
	}

	OtherRegistries(String service, Mono<List<ServiceInstance>> query) {
		this(service, query, () -> false);
	}

	private OtherRegistries(String service, Mono<List<ServiceInstance>> query, BooleanSupplier empty) {
		this.empty = empty;
		this.instances = query.subscribeOn(Schedulers.boundedElastic())
			.timeout(QUERY_TIMEOUT)
			.elapsed()
			.map((timed) -> {
				this.slow = timed.getT1() > QUICK_RESPONSE_MILLIS;
				this.changed = !isAwaited() && !endpoints(timed.getT2()).equals(endpoints(this.lastResult));
				this.lastResult = timed.getT2();
				this.lastResultNanos = nanoTime();
				this.answered = true;
				this.outdated = false;
				this.failing = false;
				return timed.getT2();
			})
			.onErrorResume((failure) -> {
				if (!this.failing) {
					logger.warn("Another registry does not answer for {}: its last known instances are used", service,
							failure);
				}
				this.failing = true;
				return Mono.just(this.lastResult);
			})
			.cache(CACHE_DURATION);
	}

	private static List<ServiceInstance> queryAll(List<DiscoveryClient> clients, String service) {
		return clients.stream().flatMap((client) -> client.getInstances(service).stream()).toList();
	}

	/**
	 * Returns whether the directory is the only possible source of instances. Spring
	 * Cloud always adds a {@link SimpleDiscoveryClient}, which counts only if its
	 * properties currently list an instance.
	 */
	boolean isEmpty() {
		return this.empty.getAsBoolean();
	}

	private static boolean areEmpty(List<DiscoveryClient> clients, String service) {
		for (DiscoveryClient client : clients) {
			if (!(client instanceof SimpleDiscoveryClient) || !client.getInstances(service).isEmpty()) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Adds the instances that only other registries list. For an instance in the
	 * directory, the directory's state takes precedence, even if the instance is
	 * draining.
	 * @param routable the directory's instances that may receive requests. If there are
	 * none, the result waits for a response from the other registries. Otherwise, it uses
	 * {@link #getLastAndRefresh()}
	 * @param all all instances in the directory
	 * @return the combined list, which is the same object for one second if nothing
	 * changes
	 */
	Mono<List<ServiceInstance>> addTo(List<ServiceInstance> routable, List<Instance> all) {
		if (routable.isEmpty()) {
			return this.instances.map((others) -> merge(routable, all, others));
		}
		return Mono.just(merge(routable, all, getLastAndRefresh()));
	}

	/**
	 * Returns the other registries' instances. After a pause, waits for a new response
	 * unless the last query has failed. Calls without a pause do not wait, because they
	 * keep the result up to date.
	 * <p>
	 * Most merged lists are not cached, so each request may come here. A slow registry is
	 * therefore awaited only if the result is old, if the directory cannot serve the
	 * request, or if the cache may store the list and keep the old result for a whole
	 * period. It may do so if a cached list has just expired, or if the result has
	 * changed: the cache has declined only the previous list.
	 * @param routable the directory's list. A change of it expires a cached list
	 * @param cacheTtl how long Spring Cloud may keep a list
	 */
	@SuppressWarnings("ReferenceEquality") // the directory replaces a list that changes
	Mono<List<ServiceInstance>> recent(List<ServiceInstance> routable, Duration cacheTtl) {
		long now = nanoTime();
		Duration pause = Duration.ofNanos(now - this.lastUseNanos);
		boolean expired = pause.compareTo(cacheTtl) > 0 || routable != this.routableAtLastUse;
		boolean mayBeCached = expired || this.changed;
		boolean worthWaiting = !this.slow || isOld() || routable.isEmpty() || mayBeCached;
		if (pause.compareTo(CACHE_DURATION) > 0 && worthWaiting) {
			this.outdated = true;
		}
		this.routableAtLastUse = routable;
		this.lastUseNanos = now;
		if (isAwaited()) {
			return this.instances;
		}
		var _ = this.instances.subscribe();
		return Mono.just(this.lastResult);
	}

	/**
	 * Returns whether a result is at hand that can stand in for a late response.
	 */
	boolean hasUsableResult() {
		return this.answered && !isOld();
	}

	/**
	 * Returns the instances to use in place of a late response to {@link #recent}. If
	 * there is a usable result, the next calls do not wait for that response again.
	 */
	List<ServiceInstance> stopWaiting() {
		if (!hasUsableResult()) {
			return List.of();
		}
		this.lastUseNanos = nanoTime();
		this.outdated = false;
		return this.lastResult;
	}

	private boolean isAwaited() {
		return this.outdated && !this.failing;
	}

	private long nanoTime() {
		return this.clock.now(TimeUnit.NANOSECONDS);
	}

	private boolean isOld() {
		return nanoTime() - this.lastResultNanos > MAX_RESULT_AGE_NANOS;
	}

	List<ServiceInstance> merge(List<ServiceInstance> routable, List<Instance> all, List<ServiceInstance> others) {
		if (others.isEmpty()) {
			return routable;
		}
		long now = nanoTime();
		Merged cached = this.merged;
		if (cached != null && cached.hasInputs(routable, all, others)
				&& now - cached.createdNanos < CACHE_DURATION.toNanos()) {
			return cached.instances;
		}
		Set<String> registered = all.stream()
			.map((each) -> each.address() + ':' + each.port())
			.collect(Collectors.toSet());
		registered.forEach((endpoint) -> this.lastRegistered.put(endpoint, now));
		this.lastRegistered.values().removeIf((last) -> now - last > OUTDATED_NANOS);
		List<ServiceInstance> unregistered = others.stream()
			.filter((each) -> !registered.contains(endpoint(each)))
			.toList();
		List<ServiceInstance> onlyInOthers = unregistered.stream()
			.filter((each) -> !this.lastRegistered.containsKey(endpoint(each)))
			.toList();
		List<ServiceInstance> instances;
		if (routable.isEmpty() && onlyInOthers.isEmpty()) {
			// The only instance may have moved back to the other registry.
			instances = List.copyOf(unregistered);
		}
		else {
			instances = Stream.concat(routable.stream(), onlyInOthers.stream())
				.collect(Collectors.toUnmodifiableList());
		}
		this.merged = new Merged(routable, all, others, now, instances);
		return instances;
	}

	static String endpoint(ServiceInstance instance) {
		return instance.getHost() + ':' + instance.getPort();
	}

	private static Set<String> endpoints(List<ServiceInstance> instances) {
		return instances.stream().map(OtherRegistries::endpoint).collect(Collectors.toSet());
	}

	/** Discards an old result, because other programs may use its addresses by now. */
	private List<ServiceInstance> getLastAndRefresh() {
		boolean old = !this.failing && isOld();
		var _ = this.instances.subscribe();
		return old ? List.of() : this.lastResult;
	}

	/**
	 * A cached result of a merge, with its three input lists and its creation time.
	 */
	private record Merged(List<ServiceInstance> routable, List<Instance> all, List<ServiceInstance> others,
			long createdNanos, List<ServiceInstance> instances) {

		/**
		 * Returns whether this result was merged from the very same list objects.
		 */
		@SuppressWarnings("ReferenceEquality") // a changed list is a new one
		boolean hasInputs(List<ServiceInstance> routable, List<Instance> all, List<ServiceInstance> others) {
			return this.routable == routable && this.all == all && this.others == others;
		}

	}

}
