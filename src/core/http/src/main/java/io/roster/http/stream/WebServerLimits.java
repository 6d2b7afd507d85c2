package io.roster.http.stream;

import java.time.Duration;

import org.apache.catalina.Lifecycle;
import org.apache.catalina.connector.Connector;

import org.springframework.boot.tomcat.autoconfigure.TomcatServerProperties;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Limits requests and connections to what the memory holds, and ends idle threads soon. A
 * request takes memory from its first byte on, and nobody needs credentials to send one:
 * at Tomcat's own limit of 8,192 connections, half requests fill a heap of 256 MB. A
 * configured limit of connections stays.
 */
final class WebServerLimits implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, Ordered {

	/** Even where few requests may stay open. */
	private static final long LEAST_OTHERS = 500;

	/**
	 * Requests take the idle threads in turn. With Tomcat's minute, two requests in a
	 * second keep a hundred threads alive.
	 */
	private static final Duration IDLE_THREAD = Duration.ofSeconds(5);

	/** Bytes of the heap for each idle connection, which takes a quarter of them. */
	private static final int HEAP_PER_IDLE = 24 * 1024;

	/** The same with TLS, whose four buffers each hold a record of 16 KB. */
	private static final int HEAP_PER_IDLE_TLS = 320 * 1024;

	private final OpenRequestLimit open;

	private final TomcatServerProperties tomcat;

	/** Whether the limit of connections is configured. */
	private final boolean isConfigured;

	WebServerLimits(OpenRequestLimit open, TomcatServerProperties tomcat, Environment environment) {
		this.open = open;
		this.tomcat = tomcat;
		this.isConfigured = environment.containsProperty("server.tomcat.max-connections");
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		factory.setProtocol(ProbedHttpProtocol.class.getName());
		factory.addConnectorCustomizers(this::limit);
		if (!this.isConfigured) {
			// For the port of the management, which gets nothing but the properties.
			this.tomcat.setMaxConnections(maxRequests());
		}
	}

	private void limit(Connector connector) {
		connector.setProperty("threadsMaxIdleTime", Long.toString(IDLE_THREAD.toMillis()));
		// An idle connection keeps both buffers. An answer takes a write for each buffer.
		connector.setProperty("socket.appReadBufSize", "1024");
		connector.setProperty("socket.appWriteBufSize", "4096");
		if (connector.getProtocolHandler() instanceof ProbedHttpProtocol protocol) {
			protocol.setMaxRequests(maxRequests());
			if (!this.isConfigured) {
				// Spring Boot sets its properties and TLS after this customizer.
				connector.addLifecycleListener((event) -> {
					if (Lifecycle.BEFORE_START_EVENT.equals(event.getType())) {
						limitIdle(protocol);
					}
				});
			}
		}
	}

	private void limitIdle(ProbedHttpProtocol protocol) {
		if (protocol.isSSLEnabled()) {
			protocol.setMaxIdle(inHeap(HEAP_PER_IDLE_TLS));
		}
		else {
			protocol.setMaxConnections((int) Math.min((long) maxRequests() + inHeap(HEAP_PER_IDLE), Integer.MAX_VALUE));
		}
	}

	private int maxRequests() {
		long others = Math.max(this.open.max() / 2, LEAST_OTHERS);
		return (int) Math.min(this.open.max() + others, Integer.MAX_VALUE);
	}

	private static int inHeap(int bytes) {
		return (int) Math.min(Runtime.getRuntime().maxMemory() / bytes, Integer.MAX_VALUE);
	}

	/** Before Spring Boot applies the properties, also to the port of the management. */
	@Override
	public int getOrder() {
		return -1;
	}

}
