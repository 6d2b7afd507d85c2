package io.roster.discovery.spring.registration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.zookeeper.discovery.ZookeeperDiscoveryProperties;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperAutoServiceRegistration;
import org.springframework.cloud.zookeeper.serviceregistry.ZookeeperRegistration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * Registers an application whose server is not one of Spring Boot's web servers: a gRPC
 * server, or a servlet container outside that runs the application as a WAR. Spring Cloud
 * registers when Spring Boot's web server listens, and so never.
 */
final class ForeignServerRegistration {

	private static final Logger logger = LoggerFactory.getLogger(ForeignServerRegistration.class);

	private final ApplicationRegistration application;

	private final ObjectProvider<ZookeeperAutoServiceRegistration> registration;

	private final ZookeeperDiscoveryProperties properties;

	private final ObjectProvider<ZookeeperRegistration> instance;

	private volatile @Nullable Integer grpcPort;

	ForeignServerRegistration(ApplicationRegistration application, ObjectProvider<ZookeeperRegistration> instance,
			ObjectProvider<ZookeeperAutoServiceRegistration> registration, ZookeeperDiscoveryProperties properties) {
		this.application = application;
		this.instance = instance;
		this.registration = registration;
		this.properties = properties;
	}

	/** Before the application has started. A server in this process has no port. */
	void grpcServerStarted(int port) {
		if (port > 0) {
			this.grpcPort = port;
			this.application.grpcServerStarted(port);
		}
	}

	/**
	 * Before the application's runners: they may start a child context with a web server.
	 */
	@EventListener
	void applicationStarted(ApplicationStartedEvent event) {
		register(event.getApplicationContext(), false);
	}

	/**
	 * After the application's runners: they may have started the server, and set its
	 * port.
	 */
	@EventListener
	void applicationReady(ApplicationReadyEvent event) {
		register(event.getApplicationContext(), true);
	}

	private void register(ConfigurableApplicationContext context, boolean ready) {
		ZookeeperAutoServiceRegistration registration = this.registration.getIfAvailable();
		if (!this.application.isServedBy(context) || registration == null || registration.isRunning()
				|| !this.properties.isRegister()) {
			return;
		}
		boolean hasPort = this.properties.getInstancePort() != null || this.properties.getInstanceSslPort() != null;
		Integer grpc = this.grpcPort;
		if (!hasPort && grpc != null) {
			this.instance.getObject().setPort(grpc);
		}
		if (hasPort || grpc != null) {
			this.application.serverStarted(context, null);
			registration.start();
		}
		else if (ready) {
			logger.info("Not registered: this application has no web server of Spring Boot. To register another "
					+ "server, set spring.cloud.zookeeper.discovery.instance-port to its port");
		}
	}

}
