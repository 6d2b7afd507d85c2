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
 * Whether a service asks for credentials.
 */
public final class AccessMode {

	private static final Logger log = LoggerFactory.getLogger(AccessMode.class);

	private final RequestCredentials credentials = new RequestCredentials();

	private final @Nullable AuthenticationManager authenticationManager;

	/** Without an authentication manager, the service is open. */
	AccessMode(@Nullable AuthenticationManager authenticationManager) {
		this.authenticationManager = authenticationManager;
	}

	/**
	 * Whether everybody who reaches the service may do everything. Only programs on the
	 * same machine reach it then.
	 * @return {@code true} if no credentials are configured
	 */
	public boolean isOpen() {
		return this.authenticationManager == null;
	}

	/** Finds the credentials of a request. In an open service, everybody is anonymous. */
	@Nullable Authentication credentials(HttpServletRequest request) {
		return isOpen() ? Caller.anonymous().toAuthentication() : this.credentials.convert(request);
	}

	/** Checks what {@link #credentials} has found. An open service checks nothing. */
	AuthenticationManager authenticationManager() {
		return (this.authenticationManager != null) ? this.authenticationManager : (anonymous) -> anonymous;
	}

	@EventListener(ApplicationReadyEvent.class)
	void onReady() {
		if (isOpen()) {
			log.warn("No credentials are configured: everybody on this machine may do everything here. "
					+ "roster.access.api-keys, or an issuer of tokens, closes it, and is needed before server.address "
					+ "opens it to a network.");
		}
	}

	/**
	 * Refuses to open a service without credentials to other machines.
	 * @param server where the service listens
	 * @param management where its management listens; {@code null} if that is the same
	 * port
	 */
	static void requireLoopback(ServerProperties server, @Nullable ManagementServerProperties management) {
		requireLoopback("server.address", server.getAddress());
		if (management != null) {
			requireLoopback("management.server.address", management.getAddress());
		}
	}

	private static void requireLoopback(String property, @Nullable InetAddress address) {
		if (address == null || !address.isLoopbackAddress()) {
			throw new FailureAnalyzedException(
					"%s=%s opens this service to other machines, and no credentials are configured.".formatted(property,
							(address != null) ? address.getHostAddress() : ""),
					"Configure roster.access.api-keys (principal, role, hash), or an issuer of tokens "
							+ "(spring.security.oauth2.resourceserver.jwt.issuer-uri), or set " + property
							+ " to 127.0.0.1.");
		}
	}

}
