package io.roster.registry.instances.registration;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * Where a service is called. An operator's status belongs to it, because the id of an
 * instance may change with each registration.
 *
 * @param service the name of the service
 * @param host the host name or the IP address, in lower case
 * @param port the port
 */
record ServiceAddress(String service, String host, int port) {

	/** Returns {@code null} for an instance without a host or a port. */
	static @Nullable ServiceAddress of(String service, @Nullable String host, @Nullable Integer port) {
		return (host != null && port != null) ? new ServiceAddress(service, host.toLowerCase(Locale.ROOT), port) : null;
	}

}
