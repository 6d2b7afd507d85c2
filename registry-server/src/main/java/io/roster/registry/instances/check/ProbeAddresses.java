package io.roster.registry.instances.check;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.function.IntPredicate;

import io.roster.http.client.HostNameCache;

/**
 * The policy that determines which addresses a health check may call. A client that
 * registers an instance chooses its address, so a check must not reach endpoints that
 * only this machine can reach, such as cloud services at a link-local address.
 *
 * @param allowLoopback whether this machine itself may be called, which is safe only if
 * all clients also run on this machine
 * @param ownPorts tests whether registry-server itself listens on a port. Other programs
 * on this machine may be checked at an externally reachable address
 * @param resolver resolves the host names of instances
 */
record ProbeAddresses(boolean allowLoopback, IntPredicate ownPorts, Resolver resolver) {

	/**
	 * The addresses outside the link-local range at which clouds provide a machine's
	 * credentials: AWS and Google Cloud over IPv6, Alibaba Cloud, and Azure.
	 */
	private static final Set<String> METADATA = Set.of("fd00:ec2:0:0:0:0:0:254", "fd20:ce:0:0:0:0:0:254",
			"100.100.100.200", "168.63.129.16");

	ProbeAddresses(boolean allowLoopback, IntPredicate ownPorts) {
		this(allowLoopback, ownPorts, new HostNameCache(System::nanoTime)::resolve);
	}

	/**
	 * Returns whether a check may call an address. Wildcard, link-local, multicast and
	 * cloud metadata addresses are always rejected. Loopback addresses and this server's
	 * own ports are rejected unless loopback is allowed.
	 * @param resolved the address. An IPv4-mapped IPv6 address is treated as its IPv4
	 * address
	 * @param port the port
	 * @return {@code true} if the call is allowed
	 * @throws IOException if the addresses of this machine cannot be read
	 */
	boolean isAllowed(InetAddress resolved, int port) throws IOException {
		InetAddress address = InetAddress.getByAddress(resolved.getAddress());
		if (address.isAnyLocalAddress() || address.isLinkLocalAddress() || address.isMulticastAddress()) {
			return false;
		}
		if (METADATA.contains(address.getHostAddress())) {
			return false;
		}
		if (this.allowLoopback) {
			return true;
		}
		if (address.isLoopbackAddress()) {
			return false;
		}
		boolean isThisServer = this.ownPorts.test(port) && NetworkInterface.getByInetAddress(address) != null;
		return !isThisServer;
	}

	@FunctionalInterface
	interface Resolver {

		InetAddress resolve(String host) throws UnknownHostException;

	}

}
