package io.roster.http.client;

/**
 * Limits how long the JDK's HTTP clients keep an idle connection. Java 17 keeps it for 20
 * minutes, which is longer than many firewalls do. A call on a connection that a firewall
 * has forgotten fails at its timeout.
 */
public final class IdleConnections {

	private IdleConnections() {
	}

	/**
	 * Sets the limit to 30 seconds, which is the default of Java 25, unless the operator
	 * has set the system property. The JDK reads the property once for the whole process,
	 * so call this method at the beginning of {@code main}.
	 */
	public static void limit() {
		System.getProperties().putIfAbsent("jdk.httpclient.keepalive.timeout", "30");
	}

}
