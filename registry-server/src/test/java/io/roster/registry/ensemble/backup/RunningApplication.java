package io.roster.registry.ensemble.backup;

import java.time.Duration;
import java.util.Objects;

import io.roster.coordination.DigestCredentials;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** An application with Roster's starter, which imports its values from ZooKeeper. */
final class RunningApplication implements AutoCloseable {

	static final String VALUES = "/config/shop/";

	private final ConfigurableApplicationContext context;

	private final Site site;

	/** The value that the application must have. */
	String limit = "";

	private int pushes;

	RunningApplication(Site site, String connectString, Duration session, DigestCredentials user) {
		this.site = site;
		// Spring Boot sets up the logging of the whole process.
		synchronized (RunningApplication.class) {
			this.context = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
				.registerShutdownHook(false)
				.run("--spring.config.name=shop", "--spring.application.name=shop", "--spring.config.import=zookeeper:",
						"--spring.cloud.discovery.enabled=false",
						"--spring.cloud.zookeeper.connect-string=" + connectString,
						"--spring.cloud.zookeeper.session-timeout=" + session,
						"--roster.zookeeper.username=" + user.username(),
						"--roster.zookeeper.password=" + user.password());
		}
	}

	/** Checks the value that the last step has left, and then changes it. */
	void push() throws Exception {
		check();
		this.limit = deliver("limit");
	}

	/** The application has read the ensemble once it has the marker. */
	void check() throws Exception {
		deliver("marker");
		assertThat(Objects.toString(value("limit"), "")).as("the pushed value").isEqualTo(this.limit);
	}

	private String deliver(String name) throws Exception {
		String value = Integer.toString(++this.pushes);
		this.site.push(name, value);
		await().pollInterval(Duration.ofMillis(10))
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(value(name)).as(name).isEqualTo(value));
		return value;
	}

	private @Nullable String value(String name) {
		return this.context.getEnvironment().getProperty(name);
	}

	@Override
	public void close() {
		this.context.close();
	}

	@EnableAutoConfiguration
	static class Shop {

	}

}
