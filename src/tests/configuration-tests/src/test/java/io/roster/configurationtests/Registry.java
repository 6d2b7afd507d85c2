package io.roster.configurationtests;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

/**
 * A registry-server in its own process, and the calls that {@code roster config} makes.
 */
final class Registry implements AutoCloseable {

	static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+) ");

	private final RestClient client = RestClient.builder().requestFactory(new JdkClientHttpRequestFactory()).build();

	private final Path log;

	private final Process process;

	/** Starts the process. The first call waits until the server is ready. */
	Registry(String connectString, Path folder) throws IOException {
		this.log = folder.resolve("registry.log");
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		// The options of the tests' own JVM shorten the start.
		for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
			if (option.startsWith("-XX:")) {
				command.add(option);
			}
		}
		command.addAll(List.of("-Xmx300m", "-Duser.home=" + folder, "-Djava.io.tmpdir=" + folder, "-jar",
				System.getProperty("registry.jar"), "--spring.cloud.zookeeper.session-timeout=60s", "--server.port=0",
				"--spring.cloud.zookeeper.connect-string=" + connectString));
		this.process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(this.log.toFile()).start();
	}

	void importFile(String application, String yaml) {
		await().pollDelay(Duration.ZERO).atMost(TIMEOUT).ignoreExceptions().until(() -> get("").isObject());
		JsonNode changes = post("/" + application + "/file/diff", Map.of("text", yaml, "format", "YAML"))
			.path("changes");
		for (JsonNode change : changes) {
			((ObjectNode) change).retain("profile", "key", "value", "version");
		}
		post("/" + application, Map.of("changes", changes));
	}

	/** Stores a value, and returns the state that the instance reports for it. */
	String push(String application, String key, String value) {
		post("/" + application, Map.of("changes", List.of(Map.of("key", key, "value", value))));
		return await().pollInterval(Duration.ofMillis(50)).atMost(TIMEOUT).until(() -> {
			JsonNode property = get("/" + application).path("properties").path(key);
			return value.equals(property.path("value").asString("")) ? state(property) : "PENDING";
		}, (state) -> !state.equals("PENDING"));
	}

	/** Waits for the instance's report, and returns the state of each stored value. */
	Map<String, String> awaitStates(String application) {
		return await().atMost(TIMEOUT).until(() -> states(application), Registry::isReported);
	}

	/**
	 * All values are unknown for an instance that has registered but not yet reported.
	 */
	private static boolean isReported(Map<String, String> states) {
		return !states.containsValue("PENDING") && !states.values().stream().allMatch("UNKNOWN"::equals);
	}

	private Map<String, String> states(String application) {
		Map<String, String> states = new TreeMap<>();
		get("/" + application).path("properties").forEachEntry((key, property) -> states.put(key, state(property)));
		return states;
	}

	private static String state(JsonNode property) {
		return property.at("/usage/states/0/state").asString("PENDING");
	}

	private JsonNode get(String path) {
		return this.client.get().uri(url(path)).retrieve().requiredBody(JsonNode.class);
	}

	private JsonNode post(String path, Object body) {
		return this.client.post()
			.uri(url(path))
			.contentType(MediaType.APPLICATION_JSON)
			.body(body)
			.retrieve()
			.requiredBody(JsonNode.class);
	}

	private String url(String path) {
		String output = contentOf(this.log.toFile());
		Matcher port = PORT.matcher(output);
		assertThat(port.find()).as("registry-server has started:%n%s", output).isTrue();
		return "http://127.0.0.1:" + port.group(1) + "/api/v1/config" + path;
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
