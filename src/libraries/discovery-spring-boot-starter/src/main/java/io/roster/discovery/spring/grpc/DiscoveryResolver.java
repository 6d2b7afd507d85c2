package io.roster.discovery.spring.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Tells a channel the instances of its service. Its addresses are those at home, for any
 * policy of gRPC. Lanes and the reserve are in the attribute {@link Lists}.
 */
final class DiscoveryResolver extends NameResolver {

	static final String SCHEME = "discovery";

	private static final Logger logger = LoggerFactory.getLogger(DiscoveryResolver.class);

	private final String service;

	private final Discovery discovery;

	private final SynchronizationContext channel;

	/** Reading a service and resolving a host name may block. */
	private final Executor offload;

	/** The fields are used in the channel's synchronization context. */
	private @Nullable Listener2 listener;

	private @Nullable Subscription subscription;

	private boolean resolving;

	private boolean outdated;

	private DiscoveryResolver(String service, Discovery discovery, Args args) {
		this.service = service;
		this.discovery = discovery;
		this.channel = args.getSynchronizationContext();
		this.offload = Objects.requireNonNull(args.getOffloadExecutor());
	}

	/** Each address has the authority of its instance, whose name TLS checks. */
	@Override
	public String getServiceAuthority() {
		return this.service.replaceAll("[^A-Za-z0-9.-]", "-");
	}

	@Override
	public void start(Listener2 listener) {
		this.listener = listener;
		this.subscription = this.discovery.reserves()
			.subscribe(this.service, () -> this.channel.execute(this::refresh));
		refresh();
	}

	@Override
	public void refresh() {
		this.outdated = true;
		if (this.listener != null && !this.resolving) {
			this.outdated = false;
			this.resolving = true;
			this.offload.execute(() -> {
				ResolutionResult result = resolve();
				this.channel.execute(() -> resolved(result));
			});
		}
	}

	private void resolved(ResolutionResult result) {
		this.resolving = false;
		if (this.listener != null) {
			Status unused = this.listener.onResult2(result);
			if (this.outdated) {
				refresh();
			}
		}
	}

	private ResolutionResult resolve() {
		ServiceLookup lookup = this.discovery.lookup();
		List<Endpoint> home = endpoints(lookup.routable(this.service)
			.stream()
			.filter((instance) -> !ReserveLookup.isAbroad(instance))
			.toList());
		Map<String, List<Endpoint>> groups = new HashMap<>(Map.of(Lists.HOME, home));
		for (String name : lookup.lanes(this.service)) {
			List<ServiceInstance> inLane = lookup.routable(name);
			if (!this.discovery.reserves().areSuspects(inLane)) {
				groups.put(Objects.requireNonNull(Lanes.laneOf(name)), endpoints(inLane));
			}
		}
		this.discovery.reserves().read(this.service).block();
		groups.put(Lists.RESERVE, endpoints(this.discovery.reserves().instances(this.service)));
		List<String> order = this.discovery.reserves().areSuspects(home.stream().map(Endpoint::instance).toList())
				? List.of(Lists.RESERVE, Lists.HOME) : List.of(Lists.HOME, Lists.RESERVE);
		return ResolutionResult.newBuilder()
			.setAddressesOrError(StatusOr.fromValue(home.stream().map(Endpoint::address).toList()))
			.setAttributes(Attributes.newBuilder()
				.set(Lists.KEY, new Lists(this.service, this.discovery, groups, order))
				.build())
			.build();
	}

	private static List<Endpoint> endpoints(List<ServiceInstance> instances) {
		List<Endpoint> endpoints = new ArrayList<>();
		for (ServiceInstance instance : instances) {
			try {
				Map<String, String> metadata = Objects.requireNonNull(instance.getMetadata());
				String named = metadata.get(Instance.GRPC_PORT_KEY);
				int port = (named != null) ? Integer.parseInt(named.strip()) : instance.getPort();
				endpoints.add(new Endpoint(instance, new EquivalentAddressGroup(
						new InetSocketAddress(InetAddress.getByName(instance.getHost()), port),
						Attributes.newBuilder()
							.set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE,
									metadata.getOrDefault(Instance.GRPC_AUTHORITY_KEY, instance.getHost()) + ':' + port)
							.build())));
			}
			catch (IOException | IllegalArgumentException ex) {
				logger.warn("{} gets no gRPC calls, because its host or its port is wrong: {}",
						instance.getInstanceId(), ex.toString());
			}
		}
		return endpoints;
	}

	@Override
	public void shutdown() {
		this.listener = null;
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

	/** An instance, and where its gRPC server listens. */
	record Endpoint(ServiceInstance instance, EquivalentAddressGroup address) {

	}

	/**
	 * All instances that a call may use.
	 *
	 * @param service the name that the channel uses
	 * @param discovery the beans of the channel's application
	 * @param groups by the name of a lane, {@link #HOME} or {@link #RESERVE}
	 * @param order the last two, as a call tries them
	 */
	record Lists(String service, Discovery discovery, Map<String, List<Endpoint>> groups, List<String> order) {

		static final Attributes.Key<Lists> KEY = Attributes.Key.create(Lists.class.getName());

		static final String HOME = "(home)";

		static final String RESERVE = "(reserve)";

	}

	/** Knows no application context, so all share it. */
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
		 * The lowest: another resolver of this scheme wins, and DNS stays the default.
		 */
		@Override
		protected int priority() {
			return 0;
		}

		@Override
		public @Nullable NameResolver newNameResolver(URI target, Args args) {
			if (!SCHEME.equals(target.getScheme())) {
				return null;
			}
			Discovery discovery = args.getArg(Discovery.KEY);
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
