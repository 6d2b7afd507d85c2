package io.roster.registry.access.review;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

/**
 * Reviews the HTTP settings of this server for security gaps.
 *
 * @param isOpen whether the server accepts requests without credentials
 * @param server the address and TLS settings of the web server
 * @param settings the binder that provides all configuration properties
 */
record HttpReview(boolean isOpen, ServerProperties server, Binder settings) {

	/** The hash of {@code rk_demo} in compose.yaml. */
	private static final String DEMO_HASH = "c9e8e99c7ef9b185017773effc77af000b7a05485d5418c9403e593daa71403d";

	/**
	 * Returns a single note if the server requires no credentials. Otherwise reports the
	 * use of the public demo key, and unencrypted HTTP on the network. HTTP counts as
	 * unencrypted if TLS is disabled or {@code roster.access.plain-port} is set.
	 */
	List<Finding> findings() {
		if (this.isOpen) {
			// Without credentials, the server starts on loopback only.
			return List.of(Finding.note("http-open", "Everybody on the server's machine may do everything over HTTP.",
					"Set roster.access.api-keys."));
		}
		List<Finding> found = new ArrayList<>();
		if (getListProperty("roster.access.api-keys", ApiKey.class).stream()
			.map(ApiKey::hash)
			.anyMatch(DEMO_HASH::equals)) {
			found
				.add(Finding.warning("demo-key", "Everybody who reaches the server can use the public API key rk_demo.",
						"Replace its hash in roster.access.api-keys."));
		}
		if (isOnNetwork()) {
			String detail = "HTTP accepts keys and tokens as plain text.";
			if (!Ssl.isEnabled(this.server.getSsl())) {
				found.add(Finding.note("http-plain", detail,
						"Set server.ssl.bundle (Helm: tls.mode), unless a proxy encrypts all calls."));
			}
			else if (isSet("roster.access.plain-port")) {
				found.add(Finding.note("http-plain", detail, "Remove roster.access.plain-port."));
			}
		}
		return List.copyOf(found);
	}

	private boolean isOnNetwork() {
		InetAddress address = this.server.getAddress();
		return address == null || !address.isLoopbackAddress();
	}

	private boolean isSet(String property) {
		return !getProperty(property).isBlank();
	}

	private String getProperty(String property) {
		return this.settings.bind(property, String.class).orElseGet(() -> "");
	}

	private <T> List<T> getListProperty(String property, Class<T> type) {
		return this.settings.bind(property, Bindable.listOf(type)).orElseGet(List::of);
	}

	/**
	 * A configured API key. Only the hash is used, but a list can be bound only if all
	 * properties of its elements are declared.
	 */
	record ApiKey(@Nullable String principal, @Nullable String role, @Nullable String hash,
			@Nullable List<String> applications) {
	}

}
