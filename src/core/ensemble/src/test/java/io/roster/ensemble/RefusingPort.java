package io.roster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

import org.jspecify.annotations.NullMarked;

/**
 * A port of 127.0.0.1 that this process owns, and that refuses every connection.
 * <p>
 * It is the local port of an established connection. A socket that is only bound is not
 * enough: macOS drops a connection attempt to it instead of refusing it. The port is
 * bound explicitly, so that the system does not share it with other outgoing connections.
 */
@NullMarked
public final class RefusingPort implements AutoCloseable {

	private static final String HOST = "127.0.0.1";

	private static final RefusingPort SHARED = open();

	private final Socket local;

	private final Socket remote;

	private RefusingPort(Socket local, Socket remote) {
		this.local = local;
		this.remote = remote;
	}

	/** Returns a port that refuses connections until the process ends. */
	public static int shared() {
		return SHARED.port();
	}

	/** Returns the {@linkplain #shared() shared port} as {@code host:port}. */
	public static String address() {
		return HOST + ":" + shared();
	}

	/** Takes a free port until {@link #close()} is called. */
	public static RefusingPort open() {
		return open(0);
	}

	/** Takes the port of a server that has stopped, or a free port for 0. */
	public static RefusingPort open(int port) {
		try {
			return connectFrom(port);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Could not take port " + port, ex);
		}
	}

	private static RefusingPort connectFrom(int port) throws IOException {
		Socket local = new Socket();
		try (ServerSocket listener = new ServerSocket()) {
			local.setReuseAddress(port != 0);
			local.bind(new InetSocketAddress(HOST, port));
			listener.bind(new InetSocketAddress(HOST, 0));
			local.connect(listener.getLocalSocketAddress());
			// Without TIME_WAIT, the port is free as soon as it is closed.
			local.setSoLinger(true, 0);
			return new RefusingPort(local, listener.accept());
		}
		catch (IOException ex) {
			local.close();
			throw ex;
		}
	}

	public int port() {
		return this.local.getLocalPort();
	}

	@Override
	public void close() {
		try (this.remote) {
			this.local.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
