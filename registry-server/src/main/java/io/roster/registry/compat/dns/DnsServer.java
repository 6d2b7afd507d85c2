package io.roster.registry.compat.dns;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

import io.roster.discovery.directory.Directory;
import jakarta.annotation.PostConstruct;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;

/**
 * A DNS server with one thread for UDP and one thread per TCP connection.
 * <p>
 * Idle connections are closed after a timeout. At the connection limit, a new connection
 * evicts the least recently used connection of the address with the most connections. No
 * client can therefore lock out the others by staying idle, sending slowly, or never
 * reading its responses.
 */
@Slf4j
@Component
@ConditionalOnProperty("roster.dns.port")
final class DnsServer implements AutoCloseable {

	private static final int MAX_BIND_ATTEMPTS = 20;

	private final DnsAnswers answers;

	private final DnsProperties properties;

	private final ExecutorService threads;

	/**
	 * Map from open connection to the {@link System#nanoTime} of its last query.
	 */
	private final Map<Socket, Long> connections = new ConcurrentHashMap<>();

	private @Nullable DnsUdpListener udp;

	private @Nullable ServerSocket tcp;

	private volatile boolean closed;

	DnsServer(Directory directory, DnsProperties properties) {
		this.answers = new DnsAnswers(directory, properties);
		this.properties = properties;
		CustomizableThreadFactory factory = new CustomizableThreadFactory("roster-dns-");
		factory.setDaemon(true);
		this.threads = Executors.newCachedThreadPool(factory);
	}

	/**
	 * Starts the server on the same port for UDP and TCP. Does nothing if the port is
	 * negative.
	 * @throws IllegalStateException if the port cannot be bound
	 */
	@PostConstruct
	void start() {
		if (this.properties.port() >= 0) {
			bind(MAX_BIND_ATTEMPTS);
			log.info("DNS for {} on {}, port {}, UDP and TCP", this.properties.zone(), this.properties.address(),
					port());
		}
	}

	private void bind(int tries) {
		try {
			InetAddress address = InetAddress.getByName(this.properties.address());
			ServerSocket listening = new ServerSocket();
			this.tcp = listening;
			listening.setReuseAddress(true);
			listening.bind(new InetSocketAddress(address, this.properties.port()));
			this.udp = new DnsUdpListener(this.answers, new InetSocketAddress(address, listening.getLocalPort()));
			this.threads.execute(this.udp::run);
			this.threads.execute(() -> accept(listening));
		}
		catch (IOException ex) {
			closeQuietly(this.tcp);
			if (this.properties.port() == 0 && tries > 1) {
				// The random port was free for TCP, but not for UDP.
				bind(tries - 1);
				return;
			}
			throw new IllegalStateException("The DNS server cannot listen on " + this.properties.address() + ", port "
					+ this.properties.port() + ", UDP and TCP: " + ex.getMessage()
					+ ". Set roster.dns.port to a free one, or leave it out for no DNS server", ex);
		}
	}

	/**
	 * Returns the bound port, or -1 if the server has not been started.
	 */
	int port() {
		ServerSocket socket = this.tcp;
		return (socket != null) ? socket.getLocalPort() : -1;
	}

	private void logFailure(String operation, Throwable ex) {
		if (!this.closed) {
			log.warn("{} failed", operation, ex);
		}
	}

	private void accept(ServerSocket listening) {
		while (!this.closed) {
			try {
				Socket connection = listening.accept();
				if (this.connections.size() >= this.properties.maxTcpConnections()) {
					evictConnection();
				}
				this.connections.put(connection, System.nanoTime());
				serveAsync(connection);
			}
			catch (IOException | RuntimeException | Error ex) {
				logFailure("A DNS connection over TCP", ex);
			}
		}
	}

	private void serveAsync(Socket connection) {
		try {
			this.threads.execute(() -> serve(connection));
		}
		catch (RuntimeException | Error ex) {
			// The executor may be unable to create another thread.
			this.connections.remove(connection);
			closeQuietly(connection);
			throw ex;
		}
	}

	private void evictConnection() {
		Map<InetAddress, Long> counts = this.connections.keySet()
			.stream()
			.collect(Collectors.groupingBy(Socket::getInetAddress, Collectors.counting()));
		long now = System.nanoTime();
		Comparator<Map.Entry<Socket, Long>> byConnectionCount = Comparator
			.comparing((each) -> counts.getOrDefault(each.getKey().getInetAddress(), 0L));
		Comparator<Map.Entry<Socket, Long>> byIdleTime = Comparator.comparingLong((each) -> now - each.getValue());
		Optional<Map.Entry<Socket, Long>> evicted = this.connections.entrySet()
			.stream()
			.max(byConnectionCount.thenComparing(byIdleTime));
		if (evicted.isPresent()) {
			Socket connection = evicted.get().getKey();
			this.connections.remove(connection);
			closeQuietly(connection);
		}
	}

	private void serve(Socket connection) {
		try (connection) {
			connection.setSoTimeout(Math.toIntExact(this.properties.tcpIdle().toMillis()));
			DataInputStream queries = new DataInputStream(connection.getInputStream());
			OutputStream out = connection.getOutputStream();
			for (int lengthHighByte = queries.read(); lengthHighByte >= 0
					&& !this.closed; lengthHighByte = queries.read()) {
				byte[] query = new byte[(lengthHighByte << 8) | queries.readUnsignedByte()];
				queries.readFully(query);
				this.connections.replace(connection, System.nanoTime());
				byte[] answer = this.answers.answerTcp(query);
				if (answer == null) {
					return;
				}
				out.write(ByteBuffer.allocate(answer.length + 2).putShort((short) answer.length).put(answer).array());
			}
		}
		catch (IOException ex) {
			log.debug("A DNS connection was closed or timed out", ex);
		}
		catch (RuntimeException | Error ex) {
			logFailure("A DNS query over TCP", ex);
		}
		finally {
			this.connections.remove(connection);
		}
	}

	@Override
	public void close() {
		this.closed = true;
		closeQuietly(this.tcp);
		closeQuietly(this.udp);
		this.connections.keySet().forEach(DnsServer::closeQuietly);
		this.threads.shutdownNow();
	}

	private static void closeQuietly(@Nullable AutoCloseable socket) {
		try {
			if (socket != null) {
				socket.close();
			}
		}
		catch (Exception ex) {
			log.debug("Could not close a DNS socket", ex);
		}
	}

}
