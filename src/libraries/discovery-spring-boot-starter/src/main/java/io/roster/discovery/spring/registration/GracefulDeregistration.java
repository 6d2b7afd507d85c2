package io.roster.discovery.spring.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.spring.RosterDiscoveryProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Deregisters the application before anything in it stops. When the context begins to
 * close, Spring Boot publishes {@code REFUSING_TRAFFIC}. {@link ApplicationRegistration}
 * does not write this status to the znode, because the deregistration follows at once.
 * Then Spring publishes the {@link ContextClosedEvent}. The stop has these steps:
 * <ol>
 * <li>The application deregisters at Roster, and at all other registries that Spring
 * Cloud knows. This takes three seconds at most. By itself, Spring Cloud deregisters only
 * after the stop of the web server. Eureka's client has deregistered before this
 * step.</li>
 * <li>The application still answers requests for the grace period
 * ({@code roster.discovery.drain-grace}, by default 1 s). So no consumer sends a request
 * to a server that has stopped. If no registry has confirmed the deregistration, there is
 * no grace period: no consumer would learn of the stop within it.</li>
 * <li>Spring stops the beans with a lifecycle, phase by phase. Beans of the default phase
 * stop before Spring Boot shuts down the web server gracefully.</li>
 * <li>The beans close. Spring Cloud's own deregistration finds nothing to do. The
 * registrar waits three seconds at most for instances that are still registered. The
 * directory waits two seconds at most for its snapshot file. Then the mirrors close, and
 * last Spring Cloud's {@code CuratorFramework}, whose session ends with it.</li>
 * </ol>
 * A context that stops without a close deregisters the application in the first phase.
 * For a WAR, {@link TomcatStop} begins the first two steps earlier.
 * <p>
 * In a hierarchy of application contexts each has one, because each may have the web
 * server. Only the stop of the application has these steps.
 */
// Before Spring Cloud, which adds the instance at the same event.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class GracefulDeregistration implements SmartLifecycle, ApplicationListener<WebServerInitializedEvent> {

	private static final Logger logger = LoggerFactory.getLogger(GracefulDeregistration.class);

	private static final int BOUND_SECONDS = 3;

	private final ApplicationContext context;

	private final ApplicationRegistration registration;

	private final Duration gracePeriod;

	private CompletableFuture<Void> deregistered = CompletableFuture.completedFuture(null);

	private volatile boolean running;

	GracefulDeregistration(ApplicationContext context, ApplicationRegistration registration,
			RosterDiscoveryProperties properties) {
		this.context = context;
		this.registration = registration;
		this.gracePeriod = properties.drainGrace();
	}

	@Override
	public void onApplicationEvent(WebServerInitializedEvent event) {
		if (WebServerApplicationContext.hasServerNamespace(event.getApplicationContext(), "management")) {
			return;
		}
		ConfigurableApplicationContext source = (ConfigurableApplicationContext) event.getApplicationContext();
		int port = event.getWebServer().getPort();
		this.registration.serverStarted(source, port);
		// The parent contexts receive the event, too.
		if (source == this.context && !this.registration.isServedBy(source)) {
			logger.info("The web server on port {} is not registered: this application has registered another server",
					port);
		}
	}

	/** Also after a stop: the application is registered again. */
	@Override
	public void start() {
		this.running = true;
		if (this.registration.isServedBy(this.context)) {
			this.registration.restarted();
		}
	}

	/**
	 * Blocks, so that the application works until no consumer calls it: other listeners
	 * to this event shut down thread pools and the management server. Eureka's client
	 * deregisters at the same event, with the order 0.
	 */
	@EventListener
	@Order(1)
	void contextClosed(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			deregister().join();
		}
	}

	/**
	 * Runs in the default phase, which stops before the web server. Does not block,
	 * because others stop in the same phase.
	 * {@code spring.lifecycle.timeout-per-shutdown-phase} (30 s) limits the phase.
	 */
	@Override
	public void stop(Runnable callback) {
		this.running = false;
		CompletableFuture<Void> unused = deregister().thenRun(callback);
	}

	/**
	 * Completes after the grace period. An application may publish its events on other
	 * threads: then the stop waits for what the event has begun.
	 */
	synchronized CompletableFuture<Void> deregister() {
		if (this.registration.needsDeregistration(this.context)) {
			this.deregistered = deregisterAtOthers().thenCombine(deregisterAtRoster(), Boolean::logicalOr)
				.thenCompose((confirmed) -> new CompletableFuture<Void>().completeOnTimeout(null,
						confirmed ? this.gracePeriod.toMillis() : 0, TimeUnit.MILLISECONDS));
		}
		return this.deregistered;
	}

	/** Completes with whether Roster has removed an instance. */
	private CompletableFuture<Boolean> deregisterAtRoster() {
		return this.registration.deregisterAll().exceptionally((failure) -> {
			logger.warn("Stops while still registered: {}. The instance leaves the lists when its session ends",
					NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
			return false;
		})
			// Roster's own bound comes first, unless its own thread closes the context.
			.completeOnTimeout(false, BOUND_SECONDS + 1, TimeUnit.SECONDS);
	}

	/** Completes with whether another registry has removed the application. */
	private CompletableFuture<Boolean> deregisterAtOthers() {
		return this.context.getBeanProvider(AutoServiceRegistration.class)
			.stream()
			.filter((each) -> !(each instanceof ZookeeperAutoServiceRegistration))
			.map(GracefulDeregistration::deregister)
			.reduce(CompletableFuture.completedFuture(false),
					(one, other) -> one.thenCombine(other, Boolean::logicalOr));
	}

	private static CompletableFuture<Boolean> deregister(AutoServiceRegistration other) {
		if (!(other instanceof AbstractAutoServiceRegistration<?> registration)) {
			// Eureka's client has deregistered when the context began to close.
			return CompletableFuture.completedFuture(true);
		}
		boolean registered = registration.isRunning();
		// On a thread of its own, because it blocks.
		return CompletableFuture.runAsync(registration::stop, (task) -> new Thread(task, "roster-deregister").start())
			.orTimeout(BOUND_SECONDS, TimeUnit.SECONDS)
			.thenApply((done) -> registered)
			.exceptionally((failure) -> {
				logger.warn("{} has not deregistered this application: its registry may still list it",
						other.getClass().getSimpleName(), failure);
				return false;
			});
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** A paused context, of Spring's test context cache for example, still answers. */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
