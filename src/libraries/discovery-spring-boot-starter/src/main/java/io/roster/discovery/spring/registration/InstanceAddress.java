package io.roster.discovery.spring.registration;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.roster.discovery.Instance;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.core.env.Environment;

/**
 * Registers the application by its IP address. By default, Spring Cloud registers the
 * host name of the machine. Callers in containers, on Kubernetes and in networks without
 * DNS cannot resolve this name.
 * <p>
 * An application with TLS keeps the host name, because certificates contain host names.
 * So does an application that sets {@code spring.cloud.zookeeper.discovery.instance-host}
 * or {@code prefer-ip-address}. If only its gRPC server has TLS, the host name is in the
 * metadata.
 */
public final class InstanceAddress implements BeanPostProcessor {

	private static final Logger log = LoggerFactory.getLogger(InstanceAddress.class);

	private static final Pattern WITHIN_THIS_MACHINE = Pattern.compile("docker|br-|podman|cni|virbr|veth|lxc|lxd");

	private static final String PREFIX = ZookeeperDiscoveryProperties.PREFIX + ".";

	private final Environment environment;

	private final Function<String, @Nullable String> networks;

	InstanceAddress(Environment environment) {
		this(environment, InstanceAddress::networkOf);
	}

	/**
	 * Chooses an address.
	 * @param environment what the application sets
	 * @param networks gives the name of the network that has an address
	 */
	InstanceAddress(Environment environment, Function<String, @Nullable String> networks) {
		this.environment = environment;
		this.networks = networks;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof ZookeeperDiscoveryProperties properties && !isSet("instance-host")
				&& !isSet("prefer-ip-address") && !OwnInstanceData.usesTls(this.environment, "server.ssl")) {
			if (this.environment.containsProperty("spring.grpc.server.ssl.bundle")) {
				properties.getMetadata().putIfAbsent(Instance.GRPC_AUTHORITY_KEY, properties.getInstanceHost());
			}
			properties.setPreferIpAddress(true);
			if (!isSet("instance-ip-address")) {
				preferThatOfTheServer(properties);
			}
		}
		return bean;
	}

	/** On a machine with several networks the server may listen in one of them. */
	private void preferThatOfTheServer(ZookeeperDiscoveryProperties properties) {
		InetAddress server = Binder.get(this.environment).bind("server.address", InetAddress.class).orElse(null);
		if (server != null && !server.isAnyLocalAddress() && !server.isLoopbackAddress()) {
			properties.setInstanceIpAddress(server.getHostAddress());
		}
		else {
			leaveNetworkOfThisMachine(properties);
		}
	}

	/**
	 * Spring Cloud takes the first network. That of Docker's containers, for example,
	 * ends at this machine; the one that leads to the ensemble does not.
	 */
	private void leaveNetworkOfThisMachine(ZookeeperDiscoveryProperties properties) {
		String first = properties.getInstanceHost();
		String network = this.networks.apply(first);
		if (network == null || !WITHIN_THIS_MACHINE.matcher(network).lookingAt()) {
			return;
		}
		String other = addressTowards(
				this.environment.getProperty("spring.cloud.zookeeper.connect-string", "localhost:2181"));
		if (other != null) {
			properties.setInstanceIpAddress(other);
		}
		else {
			log.warn("Others may not reach this application at {}, the address of the network {}. Set {}instance-host",
					first, network, PREFIX);
		}
	}

	private static @Nullable String networkOf(String address) {
		try {
			NetworkInterface network = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
			return (network != null) ? network.getName() : null;
		}
		catch (IOException ex) {
			return null;
		}
	}

	/** Asks the routing table: to connect a datagram socket sends nothing. */
	private static @Nullable String addressTowards(String connectString) {
		try (DatagramSocket socket = new DatagramSocket()) {
			InetSocketAddress member = new ConnectStringParser(connectString).getServerAddresses().get(0);
			socket.connect(new InetSocketAddress(member.getHostString(), member.getPort()));
			InetAddress own = socket.getLocalAddress();
			return (own.isLoopbackAddress() || own.isAnyLocalAddress()) ? null : own.getHostAddress();
		}
		catch (IOException | RuntimeException ex) {
			return null;
		}
	}

	private boolean isSet(String property) {
		return this.environment.containsProperty(PREFIX + property);
	}

}
