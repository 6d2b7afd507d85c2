package io.roster.lockservice.direct;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import lombok.extern.slf4j.Slf4j;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * The connections on which requests were allowed, and the one thread that serves them.
 */
@Slf4j
@Component
public final class DirectCalls
		implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, SmartLifecycle, DisposableBean {

	private static final Duration LOOK = Duration.ofSeconds(1);

	private static final Duration LOOK_AT_STOP = Duration.ofMillis(20);

	private final Map<SocketWrapperBase<NioChannel>, DirectConnection> connections = new ConcurrentHashMap<>();

	private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1, (task) -> {
		Thread made = new Thread(task, "direct-calls");
		made.setDaemon(true);
		return made;
	}, new ThreadPoolExecutor.DiscardPolicy());

	/** Tomcat's access log would miss the direct calls. */
	private final boolean hasAccessLog;

	private long served;

	private volatile boolean running;

	DirectCalls(Environment environment) {
		this.hasAccessLog = environment.getProperty("server.tomcat.accesslog.enabled", Boolean.class, false);
		ScheduledFuture<?> unused = this.thread.scheduleWithFixedDelay(this::look, LOOK.toMillis(), LOOK.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	@Override
	public void customize(TomcatServletWebServerFactory factory) {
		factory.setProtocol(DirectProtocol.class.getName());
		factory.addConnectorCustomizers((connector) -> {
			if (connector.getProtocolHandler() instanceof DirectProtocol protocol) {
				protocol.offerEventsTo(this::take);
			}
		});
	}

	/**
	 * Serves further requests like this one directly, on its connection. Does nothing if
	 * a proxy has spoken for the client, because that changes the request on its way.
	 * @param request a request that all filters have let pass
	 * @param response its response after all filters, with nothing of the answer in it
	 * @param route serves the further requests
	 */
	public void allow(HttpServletRequest request, HttpServletResponse response, DirectRoute route) {
		if (!this.running || this.hasAccessLog
				|| !(request.getServletConnection() instanceof DirectProtocol.Connection connection)
				|| connection.protocol().doesMore() || !request.getContextPath().isEmpty()
				|| !request.getRemoteAddr().equals(connection.socket().getRemoteAddr())
				|| request.isSecure() != connection.isSecure()) {
			return;
		}
		String likeness = RequestHead.likeness(request);
		if (likeness == null) {
			return;
		}
		DirectProtocol protocol = connection.protocol();
		AllowedRequest allowed = new AllowedRequest(likeness, request, response,
				protocol.getUseKeepAliveResponseHeader() ? protocol.getKeepAliveTimeout() : 0, counted(route));
		this.connections.compute(connection.socket(), (socket, known) -> {
			DirectConnection direct = (known != null) ? known
					: new DirectConnection(connection.socket(), protocol, this.thread);
			direct.allow(allowed);
			return direct;
		});
	}

	private DirectRoute counted(DirectRoute route) {
		return (path, body, exchange) -> {
			boolean begun = route.begin(path, body, exchange);
			this.served += begun ? 1 : 0;
			return begun;
		};
	}

	/**
	 * Counts the direct calls. Waits for their thread.
	 * @return how many have begun
	 */
	public long served() {
		return CompletableFuture.supplyAsync(() -> this.served, this.thread).join();
	}

	private boolean take(SocketWrapperBase<NioChannel> socket, SocketEvent event) {
		DirectConnection connection = this.connections.get(socket);
		if (connection == null || socket.getCurrentProcessor() != null
				|| (event != SocketEvent.OPEN_READ && event != SocketEvent.OPEN_WRITE && event != SocketEvent.ERROR)) {
			return false;
		}
		this.thread.execute(() -> connection.on(event));
		return true;
	}

	private void look() {
		try {
			this.connections.forEach((socket, connection) -> {
				connection.look();
				this.connections.computeIfPresent(socket, (same, known) -> known.isOver() ? null : known);
			});
		}
		catch (RuntimeException | Error ex) {
			log.error("The connections with direct calls could not be looked at", ex);
		}
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	/**
	 * Tomcat's graceful shutdown does not know the direct calls, so this waits for them.
	 */
	@Override
	public void stop(Runnable callback) {
		this.running = false;
		ScheduledFuture<?> unused = this.thread.schedule(() -> {
			this.connections.values().forEach(DirectConnection::allowNothing);
			if (this.connections.values().stream().anyMatch(DirectConnection::isBusy)) {
				stop(callback);
			}
			else {
				callback.run();
			}
		}, this.connections.isEmpty() ? 0 : LOOK_AT_STOP.toMillis(), TimeUnit.MILLISECONDS);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	// After the calls that wait for locks are told to end, and before the web server.
	@Override
	public int getPhase() {
		return DEFAULT_PHASE - 1;
	}

	@Override
	public void destroy() {
		this.thread.shutdownNow();
	}

}
