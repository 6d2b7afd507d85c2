package io.roster.discovery.spring.loadbalancer;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Normalizes and compares the hosts and ports of instances and URIs.
 */
public final class Addresses {

	private Addresses() {
	}

	/**
	 * Returns whether an instance has the given host and port. A negative port means the
	 * default port of the scheme.
	 */
	public static boolean matches(ServiceInstance instance, @Nullable String scheme, String host, int port) {
		boolean sameHost = stripBrackets(instance.getHost()).equalsIgnoreCase(stripBrackets(host));
		return sameHost && portOrDefault(instance.getPort(), scheme) == portOrDefault(port, scheme);
	}

	/**
	 * Returns the id of an instance or, if it has none, its host and port.
	 */
	static String idOf(ServiceInstance instance) {
		String id = instance.getInstanceId();
		return (id != null) ? id : instance.getHost() + ':' + instance.getPort();
	}

	static String stripBrackets(String host) {
		if (host.startsWith("[")) {
			return host.substring(1, host.length() - 1);
		}
		return host;
	}

	/**
	 * Returns the given port or, if it is negative, the default port of the URI's scheme.
	 * Both URIs and instances may lack a port.
	 */
	public static int portOrDefault(int port, URI uri) {
		return portOrDefault(port, uri.getScheme());
	}

	private static int portOrDefault(int port, @Nullable String scheme) {
		if (port >= 0) {
			return port;
		}
		boolean secure = "https".equalsIgnoreCase(scheme) || "wss".equalsIgnoreCase(scheme);
		return secure ? 443 : 80;
	}

}
