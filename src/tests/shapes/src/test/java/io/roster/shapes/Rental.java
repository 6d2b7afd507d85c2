package io.roster.shapes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;

/** The application in one shape, in its own process, and under its own service name. */
final class Rental implements AutoCloseable {

	static final String FIRST_PRICE = "2.50";

	private static final String LOG_PATTERN = "%level %d{HH:mm:ss.SSS} [%thread] %logger: %msg%n";

	private final Server server;

	private final String name;

	private final Program program;

	private @Nullable Http http;

	/**
	 * Builds and starts the application. The first call waits until it has registered.
	 */
	Rental(Shape shape, boolean withRoster, Server server, Path parentFolder) throws Exception {
		this.server = server;
		this.name = shape.name().toLowerCase(Locale.ROOT).replace('_', '-') + (withRoster ? "" : "-plain");
		Path folder = Files.createDirectory(parentFolder.resolve(this.name));
		writeSettings(shape, folder);
		server.setPrice(this.name, FIRST_PRICE);
		List<String> arguments = new ArrayList<>(
				List.of("-XX:ActiveProcessorCount=" + shape.processors(), "-Dlogging.pattern.console=" + LOG_PATTERN));
		arguments.addAll(new Build(shape, withRoster, folder).run());
		this.program = new Program(this.name, folder, arguments);
	}

	private void writeSettings(Shape shape, Path folder) throws IOException {
		Map<String, String> settings = new TreeMap<>(shape.properties(this.name));
		settings.put("spring.application.name", this.name);
		settings.put("spring.config.import", "optional:zookeeper:");
		settings.put("spring.cloud.zookeeper.connect-string", this.server.connectString());
		settings.put("spring.cloud.zookeeper.session-timeout", "60s");
		settings.put("spring.cloud.zookeeper.discovery.instance-host", "127.0.0.1");
		settings.put("roster.locks.client.urls", this.server.url());
		settings.put("roster.locks.leader-election.locks", leaderLock());
		List<String> lines = new ArrayList<>();
		settings.forEach((key, value) -> lines.add(key + ": '" + value + "'"));
		Files.write(folder.resolve((shape == Shape.BOOTSTRAP_STARTER) ? "bootstrap.yml" : "application.yml"), lines);
	}

	String name() {
		return this.name;
	}

	String leaderLock() {
		return this.name + "-leader";
	}

	Program program() {
		return this.program;
	}

	String get(String path) {
		return http().text(HttpMethod.GET, path);
	}

	void post(String path) {
		http().text(HttpMethod.POST, path);
	}

	void undeploy() {
		http().text(HttpMethod.DELETE, "/host/war");
	}

	/** Waits until there is a result for each subject, and returns all results. */
	Map<String, String> awaitObservations(Iterable<String> subjects) {
		this.program.await(() -> assertThat(observations().keySet()).containsAll(subjects));
		return observations();
	}

	private Map<String, String> observations() {
		Map<String, String> observations = new TreeMap<>();
		http().json("/observations").forEachEntry((subject, results) -> {
			List<String> texts = results.valueStream().map(JsonNode::asString).toList();
			observations.put(subject, String.join(", ", texts));
		});
		return observations;
	}

	/** Returns the warnings and errors with Roster in their logger, thread or text. */
	List<String> warningsOfRoster() {
		return this.program.output().lines().filter((line) -> line.matches("(WARN|ERROR) .*(?i:roster).*")).toList();
	}

	/** The tests reach the application only at the port that it has registered. */
	private Http http() {
		if (this.http == null) {
			this.program.await(() -> assertThat(this.server.instances(this.name)).as("instances").isNotEmpty());
			this.http = new Http(this.server.instances(this.name).at("/0/port").asInt());
		}
		return this.http;
	}

	@Override
	public void close() {
		this.program.close();
	}

}
