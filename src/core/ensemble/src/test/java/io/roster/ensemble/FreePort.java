package io.roster.ensemble;

/**
 * Loopback ports for servers that do not choose one themselves. Unlike the port of a
 * closed {@code new ServerSocket(0)}, such a port is not given to an outgoing connection,
 * or to another test, before the server binds it.
 */
public final class FreePort {

	private static final FreePorts reserved = new FreePorts();

	private FreePort() {
	}

	/** Returns a port at which nobody listens, reserved until this JVM ends. */
	public static synchronized int next() {
		return reserved.next();
	}

}
