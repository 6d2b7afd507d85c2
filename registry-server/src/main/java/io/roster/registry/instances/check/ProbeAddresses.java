package io.roster.registry.instances.check;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Which addresses may be called. Whoever can register an instance chooses its address: no
 * call may reach what only this machine can reach, such as the services of its cloud at a
 * link-local address.
 *
 * @param loopback whether this machine itself may be called: only if all clients are on
 * this machine, too
 * @param own whether registry-server itself listens on a port. Other programs on this
 * machine may be instances, by an address that others can reach
 */
record ProbeAddresses(boolean loopback, IntPredicate own) {

	/**
	 * Where clouds tell a machine its credentials, besides link-local addresses: AWS and
	 * Google Cloud over IPv6, Alibaba Cloud, and Azure.
	 */
	private static final Set<String> METADATA = Set.of("fd00:ec2:0:0:0:0:0:254", "fd20:ce:0:0:0:0:0:254",
			"100.100.100.200", "168.63.129.16");

	/**
	 * Whether an address may be called.
	 * @param resolved the address. An IPv6 address that contains an IPv4 address leads to
	 * the IPv4 address
	 * @param port the port
	 * @return whether it may be called
	 * @throws IOException if the addresses of this machine cannot be read
	 */
	boolean allow(InetAddress resolved, int port) throws IOException {
		InetAddress address = InetAddress.getByAddress(resolved.getAddress());
		return !address.isAnyLocalAddress() && !address.isLinkLocalAddress() && !address.isMulticastAddress()
				&& !METADATA.contains(address.getHostAddress()) && (this.loopback || !(address.isLoopbackAddress()
						|| (this.own.test(port) && NetworkInterface.getByInetAddress(address) != null)));
	}

}
