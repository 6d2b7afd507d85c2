package io.roster.server;

import java.util.Map;
import java.util.Set;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * An {@link EnvironmentPostProcessor} that points the console at the lock service in this
 * process, unless {@code roster.console.lock-service} is already set.
 */
class OwnLockService implements EnvironmentPostProcessor {

	private static final String URL = "roster.console.lock-service";

	/**
	 * The name of the SSL bundle that is derived from {@code roster.embedded.tls-secret}.
	 */
	private static final String BUNDLE = "roster";

	private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "::", "[::]");

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.containsProperty(URL)) {
			environment.getPropertySources().addLast(new MapPropertySource("ownLockService", defaults(environment)));
		}
	}

	/**
	 * Returns the properties for reaching this server: an HTTPS URL and the SSL bundle if
	 * the server uses Roster's own bundle, and otherwise an HTTP URL.
	 */
	private static Map<String, Object> defaults(Environment environment) {
		boolean usesRosterBundle = BUNDLE.equals(environment.getProperty("server.ssl.bundle"))
				&& environment.getProperty("server.ssl.enabled", Boolean.class, true);
		if (!usesRosterBundle) {
			return Map.of(URL, "http://${server.address}:${server.port}");
		}
		// The certificate is valid for the server's address and for loopback, but not for
		// a wildcard address.
		String address = environment.getProperty("server.address", "");
		String host = WILDCARDS.contains(address) ? "127.0.0.1" : address;
		boolean isIpv6WithoutBrackets = host.matches("[^\\[]*:.*");
		if (isIpv6WithoutBrackets) {
			host = "[" + host + "]";
		}
		return Map.of(URL, "https://" + host + ":${server.port}", URL + "-ssl-bundle", BUNDLE);
	}

}
