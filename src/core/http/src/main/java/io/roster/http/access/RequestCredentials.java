package io.roster.http.access;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

import io.roster.http.guard.ForeignSiteFilter;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationConverter;
import org.springframework.security.web.authentication.AuthenticationConverter;

/**
 * Finds the token in a request: a bearer token, or the password of Basic credentials.
 * Clients that were written for another service can send nothing else, as a part of their
 * URL. The user's name is not looked at.
 * <p>
 * A browser keeps Basic credentials and sends them by itself, also for pages of other
 * sites. In a request for such a page, Basic credentials are ignored.
 * <p>
 * Clients of Consul send a token in a parameter or in a header of their own, and an empty
 * one if they have none. As in Consul, this token comes before all other credentials:
 * those can be for a proxy.
 */
final class RequestCredentials implements AuthenticationConverter {

	private static final String BASIC = "Basic ";

	private static final String CONSUL_HEADER = "X-Consul-Token";

	private static final String CONSUL_PATH = "/v1/";

	private final AuthenticationConverter bearer = new BearerTokenAuthenticationConverter();

	@Override
	public @Nullable Authentication convert(HttpServletRequest request) {
		if (request.getRequestURI().startsWith(request.getContextPath() + CONSUL_PATH)) {
			for (String token : Arrays.asList(request.getParameter("token"), request.getHeader(CONSUL_HEADER))) {
				if (token != null && !token.isBlank()) {
					return new BearerTokenAuthenticationToken(token);
				}
			}
		}
		String header = request.getHeader(HttpHeaders.AUTHORIZATION);
		if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
			return this.bearer.convert(request);
		}
		String password = ForeignSiteFilter.isOfOtherSite(request) ? "" : password(header);
		return password.isEmpty() ? null : new BearerTokenAuthenticationToken(password);
	}

	private static String password(String header) {
		try {
			String credentials = new String(Base64.getDecoder().decode(header.substring(BASIC.length()).strip()),
					StandardCharsets.UTF_8);
			return credentials.substring(credentials.indexOf(':') + 1);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidBearerTokenException("The Basic credentials are not in Base64", ex);
		}
	}

}
