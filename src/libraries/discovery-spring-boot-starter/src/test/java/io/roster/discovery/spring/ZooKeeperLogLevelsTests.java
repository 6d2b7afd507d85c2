package io.roster.discovery.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.bootstrap.config.PropertySourceLocator;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.cloud.context.refresh.LegacyContextRefresher;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

import static org.assertj.core.api.Assertions.assertThat;

@Isolated
class ZooKeeperLogLevelsTests {

	private static final String CLIENT = "org.apache.zookeeper.ClientCnxn";

	private static final String SOCKET = "org.apache.zookeeper.ClientCnxnSocketNetty";

	@AfterAll
	static void restoreTheLogging() {
		start();
	}

	@ParameterizedTest
	@CsvSource({ "com.example, INFO, ERROR, OFF", "ROOT, OFF, OFF, OFF", "org.apache.zookeeper, INFO, INFO, INFO",
			"org.apache, WARN, WARN, WARN", SOCKET + ", INFO, ERROR, INFO" })
	void aLevelInTheLoggingFileWins(String logger, String level, String client, String socket, @TempDir Path folder)
			throws IOException {
		Path file = Files.writeString(folder.resolve("logback.xml"),
				"<configuration><logger name='%s' level='%s'/></configuration>".formatted(logger, level));
		start("--logging.config=" + file);
		assertThat(level(CLIENT)).hasToString(client);
		assertThat(level(SOCKET)).hasToString(socket);
	}

	@Test
	void aPropertyWins() {
		start("--logging.level.org.apache=info");
		assertThat(level(CLIENT)).isEqualTo(Level.INFO);
	}

	@ParameterizedTest
	@CsvSource({ "com.example, ERROR, OFF", "org.apache, DEBUG, DEBUG" })
	void theLevelsOutlastABootstrapContextAndItsRefresh(String logger, String client, String socket) {
		// Beside the config client, Spring Cloud ZooKeeper cannot refresh this context.
		Thread.currentThread().setContextClassLoader(new FilteredClassLoader(ConfigServerInstanceProvider.class));
		try (ConfigurableApplicationContext context = run("--logging.level." + logger + "=debug",
				"--spring.cloud.bootstrap.enabled=true", "--spring.cloud.bootstrap.sources=" + Locator.class.getName(),
				"--spring.cloud.zookeeper.enabled=false")) {
			assertThat(context.getEnvironment().getProperty("located")).isEqualTo("true");
			assertThat(level(CLIENT)).hasToString(client);
			assertThat(level(SOCKET)).hasToString(socket);
			new LegacyContextRefresher(context, new RefreshScope(), new RefreshProperties()).refreshEnvironment();
			assertThat(level(CLIENT)).hasToString(client);
			assertThat(level(SOCKET)).hasToString(socket);
		}
		finally {
			Thread.currentThread().setContextClassLoader(ZooKeeperLogLevelsTests.class.getClassLoader());
		}
	}

	@Test
	void aGroupGetsNoDefaultBesideABootstrapContext() {
		start("--logging.group.ensemble=org.apache.zookeeper,org.apache.curator", "--logging.level.ensemble=info",
				"--spring.cloud.bootstrap.enabled=true", "--spring.cloud.bootstrap.sources=" + Locator.class.getName(),
				"--spring.cloud.zookeeper.enabled=false");
		assertThat(((Logger) LoggerFactory.getLogger("org.apache.zookeeper")).getLevel()).isIn(null, Level.INFO);
	}

	private static void start(String... arguments) {
		run(arguments).close();
	}

	private static ConfigurableApplicationContext run(String... arguments) {
		LoggingSystem.get(ZooKeeperLogLevelsTests.class.getClassLoader()).cleanUp();
		return new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE).run(arguments);
	}

	private static Level level(String logger) {
		return ((Logger) LoggerFactory.getLogger(logger)).getEffectiveLevel();
	}

	static class Locator implements PropertySourceLocator {

		@Override
		public PropertySource<?> locate(Environment environment) {
			return new MapPropertySource("located", Map.of("located", "true"));
		}

	}

}
