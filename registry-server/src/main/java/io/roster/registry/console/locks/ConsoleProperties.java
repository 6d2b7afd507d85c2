package io.roster.registry.console.locks;

import java.net.URI;
import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the web console.
 *
 * @param lockService the URL of the lock service whose locks the console shows. Leave it
 * empty if there is no lock service
 * @param lockServiceSslBundle the name of the SSL bundle for an https URL of the lock
 * service. By default, registry-server trusts the certificates of its JVM
 * @param lockServiceTimeout the maximum time for one answer of the lock service to the
 * console
 * @param lockServiceMaxAnswer the maximum size of one answer of the lock service to the
 * console
 */
@ConfigurationProperties("roster.console")
record ConsoleProperties(@DefaultValue("http://127.0.0.1:8770") String lockService,
		@Nullable String lockServiceSslBundle, @DefaultValue("10s") Duration lockServiceTimeout,
		@DefaultValue("16MB") DataSize lockServiceMaxAnswer) {

	/**
	 * Removes surrounding whitespace and trailing slashes from the URL of the lock
	 * service, and checks that it is empty or an HTTP(S) URL without credentials, query
	 * or fragment.
	 */
	ConsoleProperties {
		lockService = lockService.strip().replaceAll("/+$", "");
		Assert.isTrue(lockService.isEmpty() || lockService.matches("https?://[^/?#@]+(/[^?#]*)?"),
				"roster.console.lock-service must be an address as http://lock-service:8770, or empty, but is "
						+ lockService);
	}

	/**
	 * Returns the base URL of the lock service's API, which ends in {@code /api/v1}, or
	 * {@code null} if no lock service is configured.
	 */
	@Nullable URI api() {
		return this.lockService.isEmpty() ? null : URI.create(this.lockService + "/api/v1");
	}

}
