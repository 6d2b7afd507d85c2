package io.roster.shapes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code roster.jar} in its own process, and the calls of an operator. */
final class Server implements AutoCloseable {

	private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+) ");

	private final String connectString;

	private final Program program;

	private @Nullable Http http;

	/** Starts the process. The first call waits until the server is ready. */
	Server(String connectString, Path folder) throws IOException {
		this.connectString = connectString;
		this.program = new Program("server", folder,
				List.of("-jar", System.getProperty("server.jar"), "--spring.cloud.zookeeper.session-timeout=60s",
						"--server.port=0", "--spring.cloud.zookeeper.connect-string=" + connectString));
	}

	String connectString() {
		return this.connectString;
	}

	String url() {
		return http().url();
	}

	JsonNode instances(String service) {
		return http().json("/api/v1/services/" + service).path("instances");
	}

	void setPrice(String service, String price) {
		http().send(HttpMethod.PUT, "/api/v1/config/" + service + "/ride.price", Map.of("value", price));
	}

	/** Returns the stored price and its use, such as {@code 2.75 is IN_USE in 1 of 1}. */
	String useOfPrice(String service) {
		JsonNode price = http().json("/api/v1/config/" + service).path("properties").path("ride.price");
		JsonNode worstState = price.at("/usage/states/0");
		return "%s is %s in %d of %d".formatted(price.path("value").asString(""), worstState.path("state").asString(""),
				worstState.path("count").asInt(0), price.at("/usage/instances").asInt(0));
	}

	JsonNode queue(String lock) {
		return http().json("/api/v1/locks/" + lock);
	}

	void revokeHolder(String lock) {
		String lease = queue(lock).at("/holders/0/lease").asString();
		http().send(HttpMethod.POST, "/api/v1/locks/" + lock + "/leases/" + lease + "/revoke",
				Map.of("reason", "the test calls the listeners"));
	}

	private Http http() {
		if (this.http == null) {
			this.program.await(() -> assertThat(this.program.output()).containsPattern(PORT));
			Matcher port = PORT.matcher(this.program.output());
			assertThat(port.find()).isTrue();
			Http started = new Http(Integer.parseInt(port.group(1)));
			for (String path : List.of("/actuator/health/readiness", "/api/v1/config", "/api/v1/locks")) {
				this.program.await(() -> started.json(path));
			}
			this.http = started;
		}
		return this.http;
	}

	@Override
	public void close() {
		this.program.close();
	}

}
