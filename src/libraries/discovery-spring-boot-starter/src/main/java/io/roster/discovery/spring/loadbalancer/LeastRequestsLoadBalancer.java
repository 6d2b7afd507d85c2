package io.roster.discovery.spring.loadbalancer;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Attempts.Place;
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

	private final boolean lanesEnabled;

	private final AtomicBoolean missing = new AtomicBoolean();

	private volatile Home home = new Home(List.of(), List.of(), true);

	LeastRequestsLoadBalancer(ObjectProvider<ServiceInstanceListSupplier> instances, ServiceBalancers balancers,
			String service, ServiceLookup lookup, ReserveLookup reserves, boolean lanesEnabled) {
		this.instances = SingletonSupplier.of(() -> instances.getIfAvailable(NoopServiceInstanceListSupplier::new));
		this.balancers = balancers;
		this.service = service;
		this.lookup = lookup;
		this.reserves = reserves;
		this.lanesEnabled = lanesEnabled;
	}

	@Override
	@SuppressWarnings("rawtypes") // the interface has it so
	public Mono<Response<ServiceInstance>> choose(Request request) {
		RequestData data = ServiceBalancers.data(request);
		Attempts attempts = Attempt.of(data).attempts();
		String lane = (this.lanesEnabled && data != null && data.getHeaders() != null)
				? Baggage.lane(data.getHeaders().getOrEmpty(Baggage.HEADER)) : null;
		if (lane == null) {
			return choose(request, attempts, List.of());
		}
		// Nothing is read or kept for a lane without instances: anybody can invent one.
		String name = Lanes.registeredName(this.lookup.name(this.service), lane);
		return this.lookup.ready(name).then(Mono.defer(() -> choose(request, attempts, this.lookup.routable(name))));
	}

	private Mono<Response<ServiceInstance>> choose(Request<?> request, Attempts attempts, List<ServiceInstance> lane) {
		ServiceInstanceListSupplier supplier = this.instances.obtain();
		if (supplier instanceof DirectoryInstanceListSupplier directory) {
			return Mono.defer(() -> {
				List<ServiceInstance> all = directory.getNow();
				return (all != null) ? choose(new Search(attempts, lane, home(all), all))
						: chooseWhenSupplied(request, attempts, lane);
			});
		}
		return chooseWhenSupplied(request, attempts, lane);
	}

	private Mono<Response<ServiceInstance>> chooseWhenSupplied(Request<?> request, Attempts attempts,
			List<ServiceInstance> lane) {
		ServiceInstanceListSupplier supplier = this.instances.obtain();
		ServiceInstanceListSupplier whole = withoutPreferences(supplier);
		return supplier.get(request).next().flatMap((preferred) -> {
			if (whole == supplier) {
				return choose(new Search(attempts, lane, home(preferred), preferred));
			}
			return whole.get(request).next().flatMap((all) -> choose(new Search(attempts, lane, home(all), preferred)));
		});
	}

	private Mono<Response<ServiceInstance>> choose(Search search) {
		boolean inLane = !search.lane().isEmpty() && !this.reserves.areSuspects(search.lane());
		return choose(search, search.attempts().places(inLane, !search.home().suspects()).iterator());
	}

	/** Looks in one place after the other. The reserve is read when it is needed. */
	private Mono<Response<ServiceInstance>> choose(Search search, Iterator<Place> places) {
		if (!places.hasNext()) {
			return Mono.just(lastResort(search));
		}
		Place place = places.next();
		return switch (place) {
			case LANE -> chooseOrContinue(search, search.lane(), place, places);
			case HOME -> chooseOrContinue(search, search.home().atHome(), place, places);
			case RESERVE -> this.reserves.read(this.service)
				.then(Mono.defer(() -> chooseOrContinue(search, this.reserves.instances(this.service), place, places)));
		};
	}

	private Mono<Response<ServiceInstance>> chooseOrContinue(Search search, List<ServiceInstance> there, Place place,
			Iterator<Place> remaining) {
		return chooseAmong(search, there, place).map(Mono::just).orElseGet(() -> choose(search, remaining));
	}

	private Optional<Response<ServiceInstance>> chooseAmong(Search search, List<ServiceInstance> there,
			@Nullable Place place) {
		if (there.isEmpty()) {
			return Optional.empty();
		}
		boolean ofSupplier = place == null || place == Place.HOME;
		return this.balancers.of(there.get(0).getServiceId())
			.choose(there, ofSupplier ? search.preferred() : there, search.attempts(), place)
			.map(ofSupplier ? this::selected : DefaultResponse::new);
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

	/** A request that may fail is better than one that fails for certain. */
	private Response<ServiceInstance> lastResort(Search search) {
		Optional<Response<ServiceInstance>> chosen = chooseAmong(search, search.home().atHome(), null)
			.or(() -> chooseAmong(search, this.reserves.instances(this.service), null))
			.or(() -> chooseAmong(search, search.home().all(), null));
		if (chosen.isEmpty()) {
			this.balancers.missed(this.lookup.name(this.service));
		}
		if (chosen.isEmpty() && !this.missing.getAndSet(true)) {
			logger.warn(this.lookup.explainMissing(this.service));
		}
		return chosen.orElseGet(EmptyResponse::new);
	}

	private Response<ServiceInstance> selected(ServiceInstance chosen) {
		this.missing.set(false);
		if (this.instances.obtain() instanceof SelectedInstanceCallback callback) {
			callback.selectedServiceInstance(chosen);
		}
		return new DefaultResponse(chosen);
	}

	/** What one attempt chooses from. */
	private record Search(Attempts attempts, List<ServiceInstance> lane, Home home, List<ServiceInstance> preferred) {
	}

	/** A list of the supplier, and those of its instances that are at home. */
	private record Home(List<ServiceInstance> all, List<ServiceInstance> atHome, boolean suspects) {

	}

}
