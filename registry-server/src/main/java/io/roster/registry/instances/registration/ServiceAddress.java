package io.roster.registry.instances.registration;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * A service name together with the host and the port of an instance. An operator's status
 * is tied to this address, because the id of an instance may change with each
 * registration.
 *
 * @param service the name of the service
 * @param host the host name or the IP address, in lower case
 * @param port the port
 */
record ServiceAddress(String service, String host, int port) {

	/**
	 * Creates an address with the host in lower case. Returns {@code null} if the host or
	 * the port is missing.
	 */
	static @Nullable ServiceAddress of(String service, @Nullable String host, @Nullable Integer port) {
		if (host == null || port == null) {
			return null;
		}
		return new ServiceAddress(service, host.toLowerCase(Locale.ROOT), port);
	}

}
