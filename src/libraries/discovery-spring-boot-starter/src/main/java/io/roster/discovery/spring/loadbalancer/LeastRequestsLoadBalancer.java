package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.lane.Baggage;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SameInstancePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SubsetServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * Chooses one instance of one service by {@link LeastRequests}: in the lane of the
 * request, else at home, else in the reserve. The instances at home come from a
 * {@link DirectoryInstanceListSupplier}, unless the application has another supplier.
 */
final class LeastRequestsLoadBalancer implements ReactorServiceInstanceLoadBalancer {

	private static final Logger logger = LoggerFactory.getLogger(LeastRequestsLoadBalancer.class);

	private final SingletonSupplier<ServiceInstanceListSupplier> instances;

	private final ServiceBalancers balancers;

	private final String service;

	private final ServiceLookup lookup;

	private final ReserveLookup reserves;

	private final AtomicBoolean missing = new AtomicBoolean();

	private volatile Home home = new Home(List.of(), List.of(), false);

	LeastRequestsLoadBalancer(ObjectProvider<ServiceInstanceListSupplier> instances, ServiceBalancers balancers,
			String service, ServiceLookup lookup, ReserveLookup reserves) {
		this.instances = SingletonSupplier.of(() -> instances.getIfAvailable(NoopServiceInstanceListSupplier::new));
		this.balancers = balancers;
		this.service = service;
		this.lookup = lookup;
		this.reserves = reserves;
	}

	@Override
	@SuppressWarnings("rawtypes") // the interface has it so
	public Mono<Response<ServiceInstance>> choose(Request request) {
		String lane = lane(request);
		// More instances may be dead than a request has attempts.
		boolean last = Attempt.isLast(request);
		if (lane == null) {
			return chooseNormal(request, last);
		}
		// Nothing is read or kept for a lane without instances: anybody can invent one.
		String name = Lanes.registeredName(this.lookup.name(this.service), lane);
		return this.lookup.ready(name).then(Mono.defer(() -> {
			List<ServiceInstance> listed = this.lookup.routable(name);
			List<ServiceInstance> inLane = this.reserves.areSuspects(listed) ? List.of() : listed;
			ServiceInstance chosen = last ? null : usable(inLane, inLane, request);
			return (chosen != null) ? Mono.just(response(chosen)) : chooseNormal(request, last && inLane.isEmpty());
		}));
	}

	private static @Nullable String lane(Request<?> request) {
		RequestData data = ServiceBalancers.data(request);
		return (data != null && data.getHeaders() != null) ? Baggage.lane(data.getHeaders().getOrEmpty(Baggage.HEADER))
				: null;
	}

	private Mono<Response<ServiceInstance>> chooseNormal(Request<?> request, boolean last) {
		ServiceInstanceListSupplier supplier = this.instances.obtain();
		ServiceInstanceListSupplier whole = withoutPreferences(supplier);
		Mono<List<ServiceInstance>> preferred = supplier.get(request).next();
		return (whole == supplier) ? preferred.flatMap((all) -> choose(all, all, request, last))
				: whole.get(request)
					.next()
					.zipWith(preferred)
					.flatMap((both) -> choose(both.getT1(), both.getT2(), request, last));
	}

	/**
	 * Some of Spring Cloud's suppliers leave only the instances that a request prefers.
	 * If those are ejected, the request goes to another one. What any other supplier
	 * leaves out, for example for its API version, never gets the request.
	 */
	private static ServiceInstanceListSupplier withoutPreferences(ServiceInstanceListSupplier supplier) {
		if (supplier instanceof RequestBasedStickySessionServiceInstanceListSupplier
				|| supplier instanceof SameInstancePreferenceServiceInstanceListSupplier
				|| supplier instanceof ZonePreferenceServiceInstanceListSupplier
				|| supplier instanceof SubsetServiceInstanceListSupplier) {
			return withoutPreferences(((DelegatingServiceInstanceListSupplier) supplier).getDelegate());
		}
		if (supplier instanceof RetryAwareServiceInstanceListSupplier
				|| supplier instanceof CachingServiceInstanceListSupplier) {
			ServiceInstanceListSupplier behind = ((DelegatingServiceInstanceListSupplier) supplier).getDelegate();
			ServiceInstanceListSupplier whole = withoutPreferences(behind);
			return (whole != behind) ? whole : supplier;
		}
		return supplier;
	}

	private Mono<Response<ServiceInstance>> choose(List<ServiceInstance> all, List<ServiceInstance> preferred,
			Request<?> request, boolean last) {
		Home known = home(all);
		List<ServiceInstance> atHome = known.atHome();
		ServiceInstance chosen = usable(atHome, preferred, request);
		// The last attempt goes where the others did not.
		if (chosen != null && last == known.suspects()) {
			return Mono.just(selected(chosen));
		}
		return this.reserves.read(this.service).then(Mono.fromSupplier(() -> {
			List<ServiceInstance> reserve = this.reserves.instances(this.service);
			ServiceInstance abroad = usable(reserve, reserve, request);
			if (abroad != null) {
				return response(abroad);
			}
			return (chosen != null) ? selected(chosen)
					: lastResort(!atHome.isEmpty() ? atHome : !reserve.isEmpty() ? reserve : all, preferred, request);
		}));
	}

	@SuppressWarnings("ReferenceEquality") // a changed list is a new one
	private Home home(List<ServiceInstance> all) {
		Home known = this.home;
		if (known.all() != all) {
			List<ServiceInstance> atHome = all.stream().noneMatch(ReserveLookup::isAbroad) ? all
					: List.copyOf(all.stream().filter((instance) -> !ReserveLookup.isAbroad(instance)).toList());
			known = new Home(all, atHome, this.reserves.areSuspects(atHome));
			this.home = known;
		}
		return known;
	}

	private @Nullable ServiceInstance usable(List<ServiceInstance> instances, List<ServiceInstance> preferred,
			Request<?> request) {
		return instances.isEmpty() ? null
				: balancer(instances).chooseUsable(instances, preferred, ServiceBalancers.route(request)).orElse(null);
	}

	/** A request that may fail is better than one that fails for certain. */
	private Response<ServiceInstance> lastResort(List<ServiceInstance> instances, List<ServiceInstance> preferred,
			Request<?> request) {
		if (!instances.isEmpty()) {
			return selected(
					balancer(instances).choose(instances, preferred, ServiceBalancers.route(request)).orElseThrow());
		}
		if (!this.missing.getAndSet(true)) {
			logger.warn(this.lookup.explainMissing(this.service));
		}
		return new EmptyResponse();
	}

	private LeastRequests<ServiceInstance> balancer(List<ServiceInstance> instances) {
		return this.balancers.of(instances.get(0).getServiceId());
	}

	private Response<ServiceInstance> selected(ServiceInstance chosen) {
		this.missing.set(false);
		if (this.instances.obtain() instanceof SelectedInstanceCallback callback) {
			callback.selectedServiceInstance(chosen);
		}
		return response(chosen);
	}

	private static Response<ServiceInstance> response(ServiceInstance chosen) {
		return new DefaultResponse(chosen);
	}

	/** A list of the supplier, and those of its instances that are at home. */
	private record Home(List<ServiceInstance> all, List<ServiceInstance> atHome, boolean suspects) {

	}

}
