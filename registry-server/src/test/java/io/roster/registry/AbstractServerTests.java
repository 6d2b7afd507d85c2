package io.roster.registry;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;

/**
 * The application on an ensemble that is there already. Spring gives both to all classes
 * with the same properties, so a class that runs beside others has a property of its own.
 * Two classes share one if the first uses only instances, and the second only
 * configuration.
 */
@ContextConfiguration(initializers = AbstractServerTests.OwnEnsemble.class)
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "roster.stream.heartbeat=200ms", "roster.stream.buffer=100", "encrypt.key=of-all-applications",
				// Tomcat cuts off a reader that does not read for so long.
				"server.tomcat.connection-timeout=2m" })
public abstract class AbstractServerTests {

	@LocalServerPort
	private int port;

	@Value("${spring.cloud.zookeeper.connect-string}")
	@SuppressWarnings("NullAway.Init")
	private String connectString;

	@SuppressWarnings("NullAway.Init")
	protected ApiClient api;

	@SuppressWarnings("NullAway.Init")
	protected Nodes nodes;

	@BeforeEach
	protected void open() throws InterruptedException {
		this.api = new ApiClient(this.port);
		this.nodes = new Nodes(this.connectString);
	}

	@AfterEach
	protected void close() {
		this.nodes.close();
	}

	protected String connectString() {
		return this.connectString;
	}

	protected int port() {
		return this.port;
	}

	/** It ends with the process. */
	static class OwnEnsemble implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			TestPropertyValues
				.of("spring.cloud.zookeeper.connect-string=" + LocalEnsemble.start(1).connectString(),
						"roster.console.lock-service=http://" + RefusingPort.address())
				.applyTo(context);
		}

	}

}
