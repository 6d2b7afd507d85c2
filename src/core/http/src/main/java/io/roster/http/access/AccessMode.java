package io.roster.http.access;

import java.net.InetAddress;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementServerProperties;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.core.Authentication;

/**
 * The authentication mode of a service, which either requires credentials or is open to
 * all local callers.
 */
public final class AccessMode {

	private static final Logger log = LoggerFactory.getLogger(AccessMode.class);

	private final RequestCredentials credentials = new RequestCredentials();

	private final @Nullable AuthenticationManager authenticationManager;

	/**
	 * Creates a mode that uses the given authentication manager, or the open mode if it
	 * is {@code null}.
	 */
	AccessMode(@Nullable AuthenticationManager authenticationManager) {
		this.authenticationManager = authenticationManager;
	}

	/**
	 * Returns whether every caller has full access without credentials. An open service
	 * is reachable only from the same machine.
	 * @return {@code true} if no credentials are configured
	 */
	public boolean isOpen() {
		return this.authenticationManager == null;
	}

	/**
	 * Extracts the unverified token of a request (a bearer token, a Basic password or a
	 * Consul token), or returns {@code null} if it has none. Throws an authentication
	 * exception if the credentials are malformed. In an open service, always returns the
	 * anonymous caller.
	 */
	@Nullable Authentication credentials(HttpServletRequest request) {
		if (isOpen()) {
			return Caller.anonymous().toAuthentication();
		}
		return this.credentials.convert(request);
	}

	/**
	 * Returns the manager that verifies the result of
	 * {@link #credentials(HttpServletRequest)}. In an open service, the manager accepts
	 * everything.
	 */
	AuthenticationManager authenticationManager() {
		if (this.authenticationManager == null) {
			return (anonymous) -> anonymous;
		}
		return this.authenticationManager;
	}

	/**
	 * Logs a warning if the service is open.
	 */
	@EventListener(ApplicationReadyEvent.class)
	void onReady() {
		if (isOpen()) {
			log.warn("No credentials are configured: everybody on this machine may do everything here. "
					+ "Configure roster.access.api-keys or an issuer of tokens before you open this server "
					+ "to a network with server.address.");
		}
	}

	/**
	 * Fails the startup unless all ports listen on loopback, so that a service without
	 * credentials is not exposed to other machines.
	 * @param server the settings of the main port
	 * @param management the settings of the management port, or {@code null} if there is
	 * no separate port
	 */
	static void requireLoopback(ServerProperties server, @Nullable ManagementServerProperties management) {
		requireLoopback("server.address", server.getAddress());
		if (management != null) {
			requireLoopback("management.server.address", management.getAddress());
		}
	}

	private static void requireLoopback(String property, @Nullable InetAddress address) {
		if (address == null || !address.isLoopbackAddress()) {
			String value = (address != null) ? address.getHostAddress() : "";
			throw new FailureAnalyzedException(
					"%s=%s opens this service to other machines, and no credentials are configured.".formatted(property,
							value),
					"Configure roster.access.api-keys (principal, role, hash), or an issuer of tokens "
							+ "(spring.security.oauth2.resourceserver.jwt.issuer-uri and audiences), or set " + property
							+ " to 127.0.0.1.");
		}
	}

}
