package io.roster.discovery.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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

	private static void start(String... arguments) {
		LoggingSystem.get(ZooKeeperLogLevelsTests.class.getClassLoader()).cleanUp();
		new SpringApplicationBuilder(Object.class).web(WebApplicationType.NONE).run(arguments).close();
	}

	private static Level level(String logger) {
		return ((Logger) LoggerFactory.getLogger(logger)).getEffectiveLevel();
	}

}
