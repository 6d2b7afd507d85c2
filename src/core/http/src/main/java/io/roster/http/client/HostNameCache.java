package io.roster.http.client;

/**
 * Limits how long Java keeps the address of a host name. With the default of 30 seconds,
 * a health check calls the old address of an instance that has moved, and fails.
 */
public final class HostNameCache {

	private HostNameCache() {
	}

	/**
	 * Sets the limit to one second, unless the operator has set a limit. If a lookup
	 * fails, Java 21 and later still use the last address for 30 seconds. The JDK reads
	 * the properties once, so call this method at the beginning of {@code main}.
	 */
	public static void limit() {
		if (System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "1") == null) {
			System.getProperties().putIfAbsent("sun.net.inetaddr.stale.ttl", "30");
		}
	}

}
