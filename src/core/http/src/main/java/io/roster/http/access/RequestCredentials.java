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
 * Extracts the token from a request: either a bearer token or the password of Basic
 * credentials, whose username is ignored. Basic credentials are supported because clients
 * written for other services can only send credentials as part of their URL.
 * <p>
 * Basic credentials are ignored in cross-site requests, because a browser caches them and
 * sends them automatically, even for pages of other sites.
 * <p>
 * Consul clients send their token in a parameter or in a dedicated header, and send an
 * empty token if they have none. As in Consul, this token takes precedence over other
 * credentials, which may be intended for a proxy.
 */
final class RequestCredentials implements AuthenticationConverter {

	private static final String BASIC = "Basic ";

	private static final String CONSUL_HEADER = "X-Consul-Token";

	private static final String CONSUL_PATH = "/v1/";

	private final AuthenticationConverter bearer = new BearerTokenAuthenticationConverter();

	/**
	 * Returns the request's token as an unverified bearer token. A non-blank Consul
	 * token, from the {@code token} parameter or else from Consul's header, comes first,
	 * but only for paths below {@code /v1/}. Otherwise the {@code Authorization} header
	 * is used, and an authentication exception is thrown if its credentials are
	 * malformed.
	 * @return the token, or {@code null} if there is none, or if Basic credentials have
	 * an empty password or come with a cross-site request
	 */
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
		if (ForeignSiteFilter.isCrossSite(request)) {
			return null;
		}
		String password = decodeBasicPassword(header);
		if (password.isEmpty()) {
			return null;
		}
		return new BearerTokenAuthenticationToken(password);
	}

	private static String decodeBasicPassword(String header) {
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
