package io.roster.benchmark;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

import io.roster.ensemble.FreePorts;

/**
 * TCP relays on loopback that share one round-trip time. Each chunk's delay counts from
 * its arrival, and not from the delivery of the previous chunk. So the delay is the same
 * for a client that sends a request in several pieces, or many requests at once.
 */
final class Network implements AutoCloseable {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	/** Roughly what the timer's slack and the relay's threads add to each direction. */
	private static final Duration OVERHEAD = Duration.ofNanos(100_000);

	private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

	private final Socket echo;

	private volatile long delayNanos;

	Network() throws IOException {
		ServerSocket server = listen();
		this.echo = adopt(new Socket(LOOPBACK, relayTo(server.getLocalPort())));
		Socket remote = adopt(server.accept());
		start(() -> remote.getInputStream().transferTo(remote.getOutputStream()));
	}

	/** Sets the round-trip time, also for the open connections. */
	void setRoundTrip(Duration time) {
		this.delayNanos = time.dividedBy(2).minus(OVERHEAD).toNanos();
	}

	/** Sends one byte through a relay and back, and returns the nanoseconds. */
	long timeRoundTrip() throws IOException {
		long start = System.nanoTime();
		this.echo.getOutputStream().write(0);
		if (this.echo.getInputStream().read() < 0) {
			throw new IOException("The relay has closed the connection");
		}
		return System.nanoTime() - start;
	}

	/** Opens a relay to a port on loopback, and returns the relay's port. */
	int relayTo(int port) throws IOException {
		ServerSocket server = listen();
		start(() -> {
			while (!server.isClosed()) {
				connect(adopt(server.accept()), port);
			}
		});
		return server.getLocalPort();
	}

	private void connect(Socket client, int port) throws IOException {
		try {
			Socket target = adopt(new Socket(LOOPBACK, port));
			forward(client, target);
			forward(target, client);
		}
		catch (IOException ex) {
			// The target does not listen yet. The client tries again.
			client.close();
		}
	}

	private void forward(Socket from, Socket to) {
		BlockingQueue<Chunk> underWay = new LinkedBlockingQueue<>();
		start(() -> receive(from, underWay));
		start(() -> deliver(underWay, to));
	}

	private void receive(Socket from, BlockingQueue<Chunk> underWay) throws IOException {
		byte[] buffer = new byte[65_536];
		try {
			InputStream input = from.getInputStream();
			for (int size = input.read(buffer); size >= 0; size = input.read(buffer)) {
				underWay.add(new Chunk(Arrays.copyOf(buffer, size), System.nanoTime() + this.delayNanos));
			}
		}
		finally {
			underWay.add(Chunk.END);
		}
	}

	private static void deliver(BlockingQueue<Chunk> underWay, Socket to) throws IOException, InterruptedException {
		try (to) {
			for (Chunk chunk = underWay.take(); !chunk.equals(Chunk.END); chunk = underWay.take()) {
				while (chunk.dueNanos() - System.nanoTime() > 0) {
					LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
				}
				to.getOutputStream().write(chunk.bytes());
			}
		}
	}

	private ServerSocket listen() throws IOException {
		ServerSocket server = new ServerSocket(FreePorts.next(), 0, LOOPBACK);
		this.sockets.add(server);
		return server;
	}

	private Socket adopt(Socket socket) throws IOException {
		this.sockets.add(socket);
		socket.setTcpNoDelay(true);
		return socket;
	}

	private static void start(SocketLoop loop) {
		Thread thread = new Thread(() -> {
			try {
				loop.run();
			}
			catch (IOException ex) {
				// A loop ends when its socket is closed.
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}, "network");
		thread.setDaemon(true);
		thread.start();
	}

	@Override
	public void close() throws IOException {
		for (Closeable socket : this.sockets) {
			socket.close();
		}
	}

	private record Chunk(byte[] bytes, long dueNanos) {

		static final Chunk END = new Chunk(new byte[0], 0);

	}

	@FunctionalInterface
	private interface SocketLoop {

		void run() throws IOException, InterruptedException;

	}

}
