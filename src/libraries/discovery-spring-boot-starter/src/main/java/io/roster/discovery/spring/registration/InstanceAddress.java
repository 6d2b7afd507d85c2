package io.roster.discovery.spring.registration;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.core.env.Environment;

/**
 * Makes the application register with its IP address. By default, Spring Cloud registers
 * the machine's host name, which callers in containers, on Kubernetes and in networks
 * without DNS cannot resolve.
 * <p>
 * The host name is kept if the application uses TLS, because certificates contain host
 * names, or if it sets {@code spring.cloud.zookeeper.discovery.instance-host} or
 * {@code prefer-ip-address=false}. If only the gRPC server uses TLS, the host name is
 * published in the metadata.
 * <p>
 * An automatically detected address is updated when the machine's networks change.
 * Thread-safe.
 */
final class InstanceAddress implements BeanPostProcessor, DisposableBean {

	private static final Logger log = LoggerFactory.getLogger(InstanceAddress.class);

	private static final String PREFIX = ZookeeperDiscoveryProperties.PREFIX + ".";

	private static final Duration INTERVAL = Duration.ofSeconds(3);

	private final Environment environment;

	private final Networks networks;

	/**
	 * The address that Spring Cloud detected on startup, or an empty string if the
	 * address is fixed.
	 */
	private volatile String detected = "";

	/** The address in Spring Cloud's description of the instance. */
	private volatile String described = "";

	private volatile String current = "";

	private volatile boolean warned;

	private @Nullable TaskThread thread;

	InstanceAddress(Environment environment) {
		this(environment, new Networks(environment));
	}

	InstanceAddress(Environment environment, Networks networks) {
		this.environment = environment;
		this.networks = networks;
	}

	/**
	 * Switches the {@link ZookeeperDiscoveryProperties} bean to the IP address if
	 * {@link #shouldRegisterIpAddress()} allows it, and chooses that address unless
	 * {@code instance-ip-address} is set. In doing so, preserves the host name in the
	 * metadata as the gRPC authority if the gRPC server has an SSL bundle and
	 * {@code prefer-ip-address} is not set. Other beans are left unchanged.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof ZookeeperDiscoveryProperties properties && shouldRegisterIpAddress()) {
			if (!isSet("prefer-ip-address") && this.environment.containsProperty("spring.grpc.server.ssl.bundle")) {
				properties.getMetadata().putIfAbsent(Instance.GRPC_AUTHORITY_KEY, properties.getInstanceHost());
			}
			properties.setPreferIpAddress(true);
			if (!isSet("instance-ip-address")) {
				properties.setInstanceIpAddress(determineInitialAddress(properties.getInstanceHost()));
			}
		}
		return bean;
	}

	private boolean shouldRegisterIpAddress() {
		if (isSet("instance-host")) {
			return false;
		}
		boolean usesTls = OwnInstanceData.usesTls(this.environment, "server.ssl");
		return this.environment.getProperty(PREFIX + "prefer-ip-address", Boolean.class, !usesTls);
	}

	private String determineInitialAddress(String proposed) {
		InetAddress server = Binder.get(this.environment).bind("server.address", InetAddress.class).orElse(null);
		if (server != null && !server.isAnyLocalAddress() && !server.isLoopbackAddress()) {
			return server.getHostAddress();
		}
		// Choose only once, because a refresh binds the properties again. An address that
		// does not belong to this machine was chosen by the application.
		if (this.detected.isEmpty()
				&& (proposed.startsWith("127.") || this.networks.addresses().containsKey(proposed))) {
			this.detected = proposed;
			this.described = Objects.requireNonNullElse(chooseAddress(), proposed);
			this.current = this.described;
		}
		return this.detected.isEmpty() ? proposed : this.described;
	}

	/**
	 * Returns the current address of the machine if the given address is the one that was
	 * chosen on startup, and otherwise the given address.
	 */
	String currentAddressFor(String address) {
		return this.described.equals(address) ? this.current : address;
	}

	/**
	 * Starts polling for address changes, if the given address was chosen automatically
	 * and polling has not started yet. Polling is needed because Java has no event for
	 * network changes.
	 */
	synchronized void watchForChanges(String address, Runnable onChange) {
		if (this.thread == null && this.described.equals(address)) {
			this.thread = new TaskThread("roster-address");
			this.thread.repeat(() -> checkForChange(onChange), INTERVAL);
		}
	}

	/**
	 * Chooses the address again, and runs the callback if it has changed. If there is no
	 * reachable address, logs a warning once and keeps the last address, because a
	 * loopback address would send callers to their own machine.
	 */
	void checkForChange(Runnable onChange) {
		String chosen = chooseAddress();
		if (chosen == null && !this.warned) {
			log.warn("This machine has no address that others can reach, so the instance keeps {}. "
					+ "Connect it to a network, or set {}instance-host", this.current, PREFIX);
		}
		this.warned = chosen == null;
		if (chosen != null && !chosen.equals(this.current)) {
			log.info("The address of this instance has changed from {} to {}", this.current, chosen);
			this.current = chosen;
			onChange.run();
		}
	}

	/**
	 * Prefers Spring Cloud's choice, because ZooKeeper may be in a network that callers
	 * do not use. However, Spring Cloud considers neither IPv6 nor a laptop's VPN.
	 * Returns {@code null} if other machines can reach no address.
	 */
	private @Nullable String chooseAddress() {
		Map<String, Reach> addresses = this.networks.addresses();
		if (addresses.containsValue(Reach.TUNNEL) && prefersTunnel()) {
			String routed = this.networks.localAddressTowardsEnsemble();
			if (routed != null && addresses.get(routed) == Reach.TUNNEL) {
				return routed;
			}
		}
		if (isReachableByOthers(this.detected, addresses)) {
			return this.detected;
		}
		String first = this.networks.firstNonLoopbackAddress(addresses);
		if (isReachableByOthers(first, addresses)) {
			return first;
		}
		return this.networks.localAddressTowardsEnsemble();
	}

	private boolean prefersTunnel() {
		boolean inLane = !this.environment.getProperty("roster.lane", "").isBlank();
		return inLane && this.networks.preferences().getPreferredNetworks().isEmpty();
	}

	private static boolean isReachableByOthers(String address, Map<String, Reach> addresses) {
		return addresses.getOrDefault(address, Reach.MACHINE) != Reach.MACHINE;
	}

	private boolean isSet(String property) {
		return this.environment.containsProperty(PREFIX + property);
	}

	@Override
	public synchronized void destroy() {
		if (this.thread != null) {
			this.thread.close();
		}
	}

	/**
	 * The scope from which an address can be reached.
	 */
	enum Reach {

		MACHINE, NETWORK, TUNNEL

	}

	/**
	 * Queries the operating system for network addresses and routes. Not thread-safe.
	 */
	static class Networks {

		private static final Pattern WITHIN_THIS_MACHINE = Pattern.compile("docker|br-|podman|cni|virbr|veth|lxc|lxd");

		private final Environment environment;

		private Map<String, Reach> lastAddresses = Map.of();

		/**
		 * The addresses that the machine had when Spring Cloud was last asked to choose.
		 */
		private Map<String, Reach> addressesAtLastLookup = Map.of();

		private String first = "";

		Networks(Environment environment) {
			this.environment = environment;
		}

		/**
		 * Returns the addresses of all network interfaces with their scope, or the
		 * previous result if the interfaces cannot be read. Loopback and link-local
		 * addresses are local to the machine.
		 */
		Map<String, Reach> addresses() {
			Map<String, Reach> addresses = new HashMap<>();
			try {
				for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
					Reach networkReach = reachOf(network);
					for (InetAddress address : network.inetAddresses().toList()) {
						boolean localOnly = address.isLoopbackAddress() || address.isLinkLocalAddress();
						Reach reach = localOnly ? Reach.MACHINE : networkReach;
						String withoutScopeId = address.getHostAddress().replaceFirst("%.*", "");
						addresses.put(withoutScopeId, reach);
					}
				}
				this.lastAddresses = addresses;
			}
			catch (IOException ex) {
				log.debug("Failed to read the network interfaces; using the last known addresses", ex);
			}
			return this.lastAddresses;
		}

		private static Reach reachOf(NetworkInterface network) throws IOException {
			if (WITHIN_THIS_MACHINE.matcher(network.getName()).lookingAt() || !network.isUp()) {
				return Reach.MACHINE;
			}
			return network.isPointToPoint() ? Reach.TUNNEL : Reach.NETWORK;
		}

		/**
		 * Binds Spring Cloud's network preferences ({@code spring.cloud.inetutils}) from
		 * the environment, falling back to their defaults.
		 */
		InetUtilsProperties preferences() {
			return Binder.get(this.environment).bindOrCreate(InetUtilsProperties.PREFIX, InetUtilsProperties.class);
		}

		/**
		 * Returns the first non-loopback address according to Spring Cloud, or an empty
		 * string if there is none. The result is cached until the given addresses change,
		 * because each lookup may log a warning.
		 */
		String firstNonLoopbackAddress(Map<String, Reach> addresses) {
			if (!addresses.equals(this.addressesAtLastLookup)) {
				this.addressesAtLastLookup = addresses;
				try (InetUtils utils = new InetUtils(preferences())) {
					InetAddress found = utils.findFirstNonLoopbackAddress();
					this.first = (found != null) ? found.getHostAddress() : "";
				}
			}
			return this.first;
		}

		/**
		 * Returns the local address of the route to the first ensemble member that has
		 * one, or {@code null} if there is no route or that address is a loopback or
		 * wildcard address. May block to resolve host names. Consults the routing table
		 * by connecting a datagram socket, which sends nothing.
		 */
		@Nullable String localAddressTowardsEnsemble() {
			String members = this.environment.getProperty("spring.cloud.zookeeper.connect-string", "localhost:2181");
			for (InetSocketAddress member : new ConnectStringParser(members).getServerAddresses()) {
				try (DatagramSocket socket = new DatagramSocket()) {
					socket.connect(new InetSocketAddress(member.getHostString(), member.getPort()));
					InetAddress localAddress = socket.getLocalAddress();
					if (localAddress.isLoopbackAddress() || localAddress.isAnyLocalAddress()) {
						return null;
					}
					return localAddress.getHostAddress();
				}
				catch (IOException | RuntimeException ex) {
					log.debug("No route to {}", member, ex);
				}
			}
			return null;
		}

	}

}
