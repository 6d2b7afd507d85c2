package io.roster.registry.compat.eureka;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

import io.roster.discovery.Instance;

import org.springframework.web.util.UriUtils;

/**
 * The URLs of an instance's Actuator endpoints. Eureka's starter registers these URLs,
 * whereas Roster's starter describes the Actuator by Spring Boot Admin's metadata keys.
 *
 * @param health the URL of the health endpoint
 * @param info the URL of the info endpoint
 */
record ActuatorUrls(String health, String info) {

	private static final int MAX_PORT = 65_535;

	/**
	 * Returns the URLs, with Spring Boot's defaults for missing or invalid metadata. The
	 * key {@code management.context-path} sets the base path, and {@code health.path} the
	 * path of the health endpoint below it.
	 * @param host the instance's host, with brackets around an IPv6 address
	 * @param port the instance's own port
	 */
	static ActuatorUrls of(Instance instance, String host, int port) {
		Map<String, String> metadata = instance.metadata();
		String server = scheme(instance) + "://" + host + ":" + port(metadata, port);
		String base = metadata.getOrDefault("management.context-path", "/actuator");
		String health = metadata.getOrDefault("health.path", "health");
		return new ActuatorUrls(server + path(base, health), server + path(base, "info"));
	}

	/**
	 * Returns whether the URLs use HTTPS.
	 */
	boolean secure() {
		return this.health.startsWith("https:");
	}

	private static String scheme(Instance instance) {
		String scheme = instance.metadata().getOrDefault("management.scheme", "").toLowerCase(Locale.ROOT);
		if (scheme.equals("http") || scheme.equals("https")) {
			return scheme;
		}
		return instance.secure() ? "https" : "http";
	}

	private static int port(Map<String, String> metadata, int defaultPort) {
		String port = metadata.getOrDefault("management.port", "");
		boolean valid = port.matches("[1-9]\\d{0,4}") && Integer.parseInt(port) <= MAX_PORT;
		return valid ? Integer.parseInt(port) : defaultPort;
	}

	private static String path(String base, String endpoint) {
		String path = ("/" + base + "/" + endpoint).replaceAll("/+", "/");
		return UriUtils.encodePath(path, StandardCharsets.UTF_8);
	}

}
