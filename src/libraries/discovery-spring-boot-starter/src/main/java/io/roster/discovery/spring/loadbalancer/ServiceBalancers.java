package io.roster.discovery.spring.loadbalancer;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

import io.roster.discovery.Instance;
import io.roster.discovery.balance.Call;
import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.Ejection;
import io.roster.discovery.balance.EjectionListener;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Routing;
import io.roster.discovery.directory.ServiceList;
import io.roster.discovery.spring.RosterServiceInstance;
import io.roster.discovery.spring.calls.CalledServices;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/**
 * The load balancers of this application: one {@link LeastRequests} for each service that
 * the application calls.
 */
public final class ServiceBalancers {

	/** Follows the name of a service in that of its load balancer for gRPC. */
	public static final String GRPC = "/grpc";

	private final CalledServices called;

	private final UnaryOperator<ServiceInstance> unwrapping;

	private final @Nullable String zone;

	private final EjectionListener<ServiceInstance> listener;

	private final boolean detectsOutliers;

	/** Eureka's client writes the names of services in capitals. */
	private final Map<String, LeastRequests<ServiceInstance>> balancers = new ConcurrentSkipListMap<>(
			String.CASE_INSENSITIVE_ORDER);

	/**
	 * Makes the balancers of one application.
	 * @param called notes the requests
	 * @param unwrapping finds the instance that counts for one that a client has wrapped
	 * @param zone the application's own zone, if it has one
	 * @param listener is told who is ejected
	 * @param detectsOutliers whether failed requests count against an instance
	 */
	ServiceBalancers(CalledServices called, UnaryOperator<ServiceInstance> unwrapping, @Nullable String zone,
			EjectionListener<ServiceInstance> listener, boolean detectsOutliers) {
		this.called = called;
		this.unwrapping = unwrapping;
		this.zone = zone;
		this.listener = listener;
		this.detectsOutliers = detectsOutliers;
	}

	/**
	 * Returns the load balancer of a service, and creates it at the first call.
	 * @param service the name of the service, as in its instances. Aliases are not
	 * accepted. Upper and lower case do not matter
	 * @return the load balancer
	 */
	public LeastRequests<ServiceInstance> of(String service) {
		return this.balancers.computeIfAbsent(service, (name) -> create());
	}

	/**
	 * Counts a request as in flight, and its service as called.
	 * @param instance gets the request
	 * @param routing why the request goes to this instance
	 * @param grpc {@code false} for HTTP
	 * @return ends the count
	 */
	public Call begin(ServiceInstance instance, Routing routing, boolean grpc) {
		LeastRequests<ServiceInstance> balancer = of(grpc ? instance.getServiceId() + GRPC : instance.getServiceId());
		this.called.sent(instance, balancer, grpc);
		return balancer.begin(instance, routing);
	}

	/**
	 * Notes a request that has found no instance.
	 * @param service the name under which instances would register
	 */
	public void missed(String service) {
		this.called.missed(service);
	}

	/**
	 * Counts the final result of a request for its service.
	 * @param instance the instance of the last attempt
	 * @param failed whether the request got a server error, or no answer
	 * @param status as in HTTP; 0 without an answer
	 */
	public void finished(ServiceInstance instance, boolean failed, int status) {
		this.called.finished(instance, failed, status);
	}

	private LeastRequests<ServiceInstance> create() {
		LeastRequests<ServiceInstance> balancer = new LeastRequests<>((instance) -> candidate(unwrap(instance)),
				this.zone, this.listener);
		if (!this.detectsOutliers) {
			balancer.ignoreFailures();
		}
		return balancer;
	}

	/** Another {@code DiscoveryClient} of the application may have found the instance. */
	private static Candidate candidate(ServiceInstance instance) {
		if (instance instanceof RosterServiceInstance own) {
			return own.candidate();
		}
		String id = instance.getInstanceId();
		Map<String, String> metadata = Objects.requireNonNullElse(instance.getMetadata(), Map.of());
		return new Candidate((id != null) ? id : instance.getHost() + ':' + instance.getPort(),
				metadata.get(Instance.ZONE_KEY), Instance.weightOf(metadata), false);
	}

	ServiceInstance unwrap(ServiceInstance instance) {
		return this.unwrapping.apply(instance);
	}

	/**
	 * Returns the instances that are ejected for HTTP, or else for gRPC.
	 * @param list the instances of a service
	 * @return why and for how long, by the path of the instance's znode
	 */
	public Map<String, Ejection> ejections(ServiceList list) {
		Map<String, Ejection> ejections = new HashMap<>();
		for (Instance listed : list.instances().stream().filter(Instance::routable).toList()) {
			ServiceInstance instance = new RosterServiceInstance(listed);
			of(list.name()).ejection(instance)
				.or(() -> of(list.name() + GRPC).ejection(instance)
					.map((its) -> new Ejection(its.cause(), "gRPC: " + its.reason(), its.pauses(), its.remaining())))
				.ifPresent((ejection) -> ejections.put(listed.path(), ejection));
		}
		return ejections;
	}

	/** What the client says about its request; not every client does. */
	static @Nullable RequestData data(Request<?> request) {
		return (request.getContext() instanceof RequestDataContext context) ? context.getClientRequest() : null;
	}

}
