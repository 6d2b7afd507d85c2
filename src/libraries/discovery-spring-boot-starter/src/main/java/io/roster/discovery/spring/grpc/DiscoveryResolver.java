package io.roster.discovery.spring.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.spring.ReserveLookup;
import io.roster.discovery.spring.ServiceLookup;
import io.roster.discovery.spring.support.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cloud.client.ServiceInstance;

/**
 * A {@link NameResolver} that supplies a channel with the instances of its service. The
 * resolved addresses are those of the local data centre and work with any gRPC policy.
 * The instances in lanes and in other data centres (the reserve) are passed in the
 * {@link ResolvedInstances} attribute.
 */
final class DiscoveryResolver extends NameResolver {

	static final String SCHEME = "discovery";

	private static final Logger logger = LoggerFactory.getLogger(DiscoveryResolver.class);

	private final String service;

	private final DiscoveryBeans discovery;

	private final Args channel;

	/**
	 * The latest DNS result for each host. Only one resolution runs at a time.
	 */
	private final Map<String, InetAddress> addresses = new HashMap<>();

	/** The errors of the latest resolution, keyed by instance id. */
	private Map<String, Exception> errors = Map.of();

	/**
	 * The channel's listener, or {@code null} unless the resolver is running. This field
	 * and the following ones are confined to the channel's synchronization context.
	 */
	private @Nullable Listener2 listener;

	private @Nullable Subscription subscription;

	private SynchronizationContext.@Nullable ScheduledHandle retry;

	private boolean resolving;

	private boolean refreshRequested;

	private DiscoveryResolver(String service, DiscoveryBeans discovery, Args args) {
		this.service = service;
		this.discovery = discovery;
		this.channel = args;
	}

	/**
	 * Returns the service name, with dashes in place of characters that are invalid in a
	 * host name. Each address overrides this authority with that of its instance, which
	 * is the name that TLS verifies.
	 */
	@Override
	public String getServiceAuthority() {
		return this.service.replaceAll("[^A-Za-z0-9.-]", "-");
	}

	@Override
	public void start(Listener2 listener) {
		this.listener = listener;
		this.subscription = this.discovery.reserves()
			.subscribe(this.service, () -> this.channel.getSynchronizationContext().execute(this::refresh));
		refresh();
	}

	@Override
	public void refresh() {
		this.refreshRequested = true;
		if (this.listener != null && !this.resolving) {
			this.refreshRequested = false;
			this.resolving = true;
			// Reading a service and resolving a host name may block.
			Objects.requireNonNull(this.channel.getOffloadExecutor()).execute(() -> {
				ResolutionResult result = resolve();
				this.channel.getSynchronizationContext().execute(() -> publishResult(result));
			});
		}
	}

	private void publishResult(ResolutionResult result) {
		this.resolving = false;
		if (this.listener != null) {
			var _ = this.listener.onResult2(result);
			if (this.refreshRequested) {
				refresh();
			}
			else if (needsDnsRetry()) {
				// gRPC itself requests a refresh only when a connection fails.
				this.retry = this.channel.getSynchronizationContext()
					.schedule(this::refresh, 1, TimeUnit.SECONDS, this.channel.getScheduledExecutorService());
			}
		}
	}

	private boolean needsDnsRetry() {
		boolean retryPending = this.retry != null && this.retry.isPending();
		return !retryPending && this.errors.values().stream().anyMatch(IOException.class::isInstance);
	}

	/**
	 * Blocks for DNS lookups, and while the service, its lanes and its reserve are first
	 * read.
	 */
	private ResolutionResult resolve() {
		Map<String, Exception> previousErrors = this.errors;
		this.errors = new HashMap<>();
		ServiceLookup lookup = this.discovery.lookup();
		List<Endpoint> home = resolveEndpoints(lookup.routable(this.service)
			.stream()
			.filter((instance) -> !ReserveLookup.isAbroad(instance))
			.toList());
		Map<String, List<Endpoint>> groups = new HashMap<>(Map.of(ResolvedInstances.HOME, home));
		for (String name : lookup.lanes(this.service)) {
			List<ServiceInstance> inLane = lookup.routable(name);
			if (!this.discovery.reserves().areSuspects(inLane)) {
				groups.put(Objects.requireNonNull(Lanes.laneOf(name)), resolveEndpoints(inLane));
			}
		}
		Futures.await(this.discovery.reserves().read(this.service).toFuture(), Duration.ofSeconds(1));
		groups.put(ResolvedInstances.RESERVE, resolveEndpoints(this.discovery.reserves().instances(this.service)));
		Set<String> listedHosts = groups.values()
			.stream()
			.flatMap(List::stream)
			.map((endpoint) -> endpoint.instance().getHost())
			.collect(Collectors.toSet());
		this.addresses.keySet().retainAll(listedHosts);
		this.errors.forEach((id, error) -> {
			if (!previousErrors.containsKey(id)) {
				logger.warn("The host or the gRPC port of {} is unknown, and only an earlier address gets calls: {}",
						id, error.toString());
			}
		});
		List<ServiceInstance> homeInstances = home.stream().map(Endpoint::instance).toList();
		boolean registeredAtHome = !this.discovery.reserves().areSuspects(homeInstances);
		String anyError = this.errors.values().stream().findAny().map(Exception::toString).orElse("");
		ResolvedInstances lists = new ResolvedInstances(this.service, this.discovery, groups, registeredAtHome,
				anyError);
		return ResolutionResult.newBuilder()
			.setAddressesOrError(StatusOr.fromValue(home.stream().map(Endpoint::address).toList()))
			.setAttributes(Attributes.newBuilder().set(ResolvedInstances.KEY, lists).build())
			.build();
	}

	private List<Endpoint> resolveEndpoints(List<ServiceInstance> instances) {
		List<Endpoint> endpoints = new ArrayList<>();
		for (ServiceInstance instance : instances) {
			try {
				Map<String, String> metadata = Objects.requireNonNull(instance.getMetadata());
				String grpcPort = metadata.get(Instance.GRPC_PORT_KEY);
				int port = (grpcPort != null) ? Integer.parseInt(grpcPort.strip()) : instance.getPort();
				InetSocketAddress socketAddress = new InetSocketAddress(resolveHost(instance), port);
				String authority = metadata.getOrDefault(Instance.GRPC_AUTHORITY_KEY, instance.getHost()) + ':' + port;
				Attributes attributes = Attributes.newBuilder()
					.set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, authority)
					.build();
				endpoints.add(new Endpoint(instance, new EquivalentAddressGroup(socketAddress, attributes)));
			}
			catch (IOException | IllegalArgumentException ex) {
				this.errors.put(String.valueOf(instance.getInstanceId()), ex);
			}
		}
		return endpoints;
	}

	/** Falls back to the last known address, so that the existing connection is kept. */
	private InetAddress resolveHost(ServiceInstance instance) throws IOException {
		try {
			InetAddress address = InetAddress.getByName(instance.getHost());
			this.addresses.put(instance.getHost(), address);
			return address;
		}
		catch (IOException ex) {
			this.errors.put(String.valueOf(instance.getInstanceId()), ex);
			InetAddress lastKnown = this.addresses.get(instance.getHost());
			if (lastKnown == null) {
				throw ex;
			}
			return lastKnown;
		}
	}

	/**
	 * Drops the listener and unsubscribes. A scheduled retry is not cancelled, but has no
	 * effect.
	 */
	@Override
	public void shutdown() {
		this.listener = null;
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

	/**
	 * An instance and the address of its gRPC server.
	 */
	record Endpoint(ServiceInstance instance, EquivalentAddressGroup address) {

	}

	/**
	 * All instances that a call may use.
	 *
	 * @param service the service name that the channel uses
	 * @param discovery the beans of the channel's application
	 * @param groups the endpoints, keyed by lane name, {@link #HOME} or {@link #RESERVE}
	 * @param registeredAtHome whether at least one local instance is not a suspect
	 * @param unresolved the error of an instance that could not be resolved, or an empty
	 * string if there is none
	 */
	record ResolvedInstances(String service, DiscoveryBeans discovery, Map<String, List<Endpoint>> groups,
			boolean registeredAtHome, String unresolved) {

		static final Attributes.Key<ResolvedInstances> KEY = Attributes.Key.create(ResolvedInstances.class.getName());

		static final String HOME = "(home)";

		static final String RESERVE = "(reserve)";

	}

	/**
	 * The provider of the resolver. Holds no application state, so all application
	 * contexts can share it.
	 */
	static final class Provider extends NameResolverProvider {

		@Override
		public String getDefaultScheme() {
			return SCHEME;
		}

		@Override
		protected boolean isAvailable() {
			return true;
		}

		/**
		 * Returns the lowest priority, so that any other resolver for this scheme takes
		 * precedence and DNS remains the default.
		 */
		@Override
		protected int priority() {
			return 0;
		}

		/**
		 * Creates a resolver for the service in the target's path, or returns
		 * {@code null} for another scheme.
		 * @throws IllegalArgumentException if the channel has no {@link DiscoveryBeans},
		 * or the target does not have the form {@code discovery:///name}
		 */
		@Override
		public @Nullable NameResolver newNameResolver(URI target, Args args) {
			if (!SCHEME.equals(target.getScheme())) {
				return null;
			}
			DiscoveryBeans discovery = args.getArg(DiscoveryBeans.KEY);
			if (discovery == null) {
				throw new IllegalArgumentException(target + " needs a channel of Spring's GrpcChannelFactory");
			}
			if (target.getAuthority() != null || target.getPath() == null || target.getPath().length() < 2) {
				throw new IllegalArgumentException(
						target + " names no service. Write it with three slashes: discovery:///bikes");
			}
			return new DiscoveryResolver(target.getPath().substring(1), discovery, args);
		}

	}

}
