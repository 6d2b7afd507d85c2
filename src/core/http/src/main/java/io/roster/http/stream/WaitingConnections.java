package io.roster.http.stream;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.roster.coordination.thread.TaskThread;
import jakarta.servlet.ServletRequest;
import org.apache.catalina.connector.Connector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Notices clients that close their connection while a call of theirs waits. Tomcat does
 * not read a connection while its call waits, so this class looks at these connections
 * once a second. If the machine of a client has died, or is cut off, the client closes
 * nothing: its call waits to its end. Thread-safe.
 */
public final class WaitingConnections
		implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(WaitingConnections.class);

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** What to do when a client has left, by the id of its connection. */
	private final Map<String, Runnable> calls = new ConcurrentHashMap<>();

	/** One for each port. */
	private final List<ProbedHttpProtocol> protocols = new CopyOnWriteArrayList<>();

	private final TaskThread timer = new TaskThread("waiting-connections");

	private final AtomicLong rounds = new AtomicLong();

	WaitingConnections() {
		this.timer.repeat(this::look, INTERVAL);
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		factory.addConnectorCustomizers(this::follow);
	}

	private void follow(Connector connector) {
		if (connector.getProtocolHandler() instanceof ProbedHttpProtocol probed) {
			this.protocols.add(probed);
		}
	}

	/**
	 * Looks at the connection of a call from now on.
	 * @param call a call that waits for its answer
	 * @param clientLeft called when the client has closed the connection, or at least its
	 * side of it: nobody reads the answer, or it is the last one that anybody reads. May
	 * be called again until the call is answered, and must not block
	 * @return ends the looks, to be called when the call is answered
	 */
	public Runnable add(ServletRequest call, Runnable clientLeft) {
		String connection = call.getServletConnection().getConnectionId();
		// One connection has one call at a time.
		this.calls.put(connection, clientLeft);
		return () -> this.calls.remove(connection, clientLeft);
	}

	/**
	 * Counts the looks at all connections.
	 * @return how often all have been looked at
	 */
	public long rounds() {
		return this.rounds.get();
	}

	private void look() {
		try {
			if (!this.calls.isEmpty()) {
				this.protocols.stream()
					.flatMap((protocol) -> protocol.connections().stream())
					.map((connection) -> ProbedHttpProtocol.findClosed(connection, this.calls::containsKey))
					.flatMap((id) -> Stream.ofNullable(this.calls.get(id)))
					.forEach(Runnable::run);
			}
			this.rounds.incrementAndGet();
		}
		catch (RuntimeException | Error ex) {
			log.error("The connections with waiting calls could not be looked at", ex);
		}
	}

	@Override
	public void close() {
		this.timer.close();
	}

}
