package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.lane.Baggage;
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
 * Chooses one instance of one service by {@link LeastRequests}. The instances come from a
 * {@link DirectoryInstanceListSupplier}, unless the application has another supplier. A
 * request in a lane goes to the lane, if that has a usable instance.
 */
final class LeastRequestsLoadBalancer implements ReactorServiceInstanceLoadBalancer {

	private static final Logger logger = LoggerFactory.getLogger(LeastRequestsLoadBalancer.class);

	private final SingletonSupplier<ServiceInstanceListSupplier> instances;

	private final ServiceBalancers balancers;

	private final String service;

	private final ServiceLookup lookup;

	private final AtomicBoolean missing = new AtomicBoolean();

	LeastRequestsLoadBalancer(ObjectProvider<ServiceInstanceListSupplier> instances, ServiceBalancers balancers,
			String service, ServiceLookup lookup) {
		this.instances = SingletonSupplier.of(() -> instances.getIfAvailable(NoopServiceInstanceListSupplier::new));
		this.balancers = balancers;
		this.service = service;
		this.lookup = lookup;
	}

	@Override
	@SuppressWarnings("rawtypes") // the interface has it so
	public Mono<Response<ServiceInstance>> choose(Request request) {
		String lane = lane(request);
		return (lane != null) ? chooseInLane(lane, request).switchIfEmpty(Mono.defer(() -> chooseNormal(request)))
				: chooseNormal(request);
	}

	private static @Nullable String lane(Request<?> request) {
		RequestData data = ServiceBalancers.data(request);
		return (data != null && data.getHeaders() != null) ? Baggage.lane(data.getHeaders().getOrEmpty(Baggage.HEADER))
				: null;
	}

	/** Nothing is read or kept for a lane without instances: anybody can invent one. */
	private Mono<Response<ServiceInstance>> chooseInLane(String lane, Request<?> request) {
		String name = this.lookup.inLane(this.service, lane);
		return this.lookup.ready(name)
			.then(Mono.fromSupplier(() -> this.lookup.routable(name)))
			.filter((instances) -> !instances.isEmpty())
			.flatMap((instances) -> Mono.justOrEmpty(this.balancers.of(instances.get(0).getServiceId())
				.chooseUsable(instances, ServiceBalancers.route(request))))
			.map(DefaultResponse::new);
	}

	private Mono<Response<ServiceInstance>> chooseNormal(Request<?> request) {
		ServiceInstanceListSupplier supplier = this.instances.obtain();
		ServiceInstanceListSupplier whole = withoutPreferences(supplier);
		int route = ServiceBalancers.route(request);
		Mono<List<ServiceInstance>> preferred = supplier.get(request).next();
		return (whole == supplier) ? preferred.map((instances) -> choose(supplier, instances, instances, route))
				: whole.get(request).next().zipWith(preferred, (all, some) -> choose(supplier, all, some, route));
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

	private Response<ServiceInstance> choose(ServiceInstanceListSupplier supplier, List<ServiceInstance> instances,
			List<ServiceInstance> preferred, int route) {
		boolean before = this.missing.getAndSet(instances.isEmpty());
		if (instances.isEmpty()) {
			if (!before) {
				logger.warn(this.lookup.explainMissing(this.service));
			}
			return new EmptyResponse();
		}
		LeastRequests<ServiceInstance> balancer = this.balancers.of(instances.get(0).getServiceId());
		ServiceInstance chosen = balancer.choose(instances, preferred, route).orElseThrow();
		if (supplier instanceof SelectedInstanceCallback callback) {
			callback.selectedServiceInstance(chosen);
		}
		return new DefaultResponse(chosen);
	}

}
