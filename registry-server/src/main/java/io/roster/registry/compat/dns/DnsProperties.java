package io.roster.registry.compat.dns;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the DNS server. The DNS server is off by default.
 *
 * @param port the port of the DNS server, UDP and TCP, for example 8653. -1 turns the DNS
 * server off, 0 selects a free port
 * @param address the address on which the DNS server listens. DNS has no credentials:
 * every client that reaches this address can read all names and addresses
 * @param zone the DNS zone of the services. It must end with a dot
 * @param ttl how long a resolver may cache an answer
 * @param maxTcpConnections the maximum number of open TCP connections. A further
 * connection replaces the one with the oldest query, at the address with the most
 * connections
 * @param tcpIdle the time after which an idle TCP connection is closed
 */
@ConfigurationProperties("roster.dns")
public record DnsProperties(@DefaultValue("-1") int port, @DefaultValue("127.0.0.1") String address,
		@DefaultValue("roster.") String zone, @DefaultValue("5s") Duration ttl,
		@DefaultValue("100") int maxTcpConnections, @DefaultValue("10s") Duration tcpIdle) {

	/**
	 * Validates the zone, the TTL and the TCP limits.
	 */
	public DnsProperties {
		if (!zone.endsWith(".") || zone.length() < 2) {
			throw new IllegalArgumentException(
					"roster.dns.zone must be a name that ends with a dot, such as roster., and not '" + zone + "'");
		}
		if (ttl.isNegative() || ttl.toSeconds() > Integer.MAX_VALUE) {
			throw new IllegalArgumentException("roster.dns.ttl must be zero or longer, but is " + ttl);
		}
		if (maxTcpConnections < 1 || tcpIdle.toMillis() < 1) {
			throw new IllegalArgumentException("roster.dns.max-tcp-connections and .tcp-idle must be positive, but are "
					+ maxTcpConnections + " and " + tcpIdle);
		}
	}

}
