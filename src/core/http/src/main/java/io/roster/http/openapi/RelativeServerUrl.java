package io.roster.http.openapi;

import java.util.Objects;

import org.springdoc.core.customizers.ServerBaseUrlCustomizer;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Reduces the server's URL in an OpenAPI document to its path, for browsers and behind a
 * proxy that reports another scheme. A service does not know the address of its proxy.
 * Other callers keep the absolute URL, because client generators often do not resolve a
 * relative one.
 */
public final class RelativeServerUrl implements ServerBaseUrlCustomizer {

	@Override
	public String customize(String serverBaseUrl, HttpRequest request) {
		HttpHeaders headers = request.getHeaders();
		// Browsers omit Sec-Fetch-Site without TLS, and a proxy's policy can suppress
		// Referer.
		boolean fromBrowser = headers.containsHeader("Sec-Fetch-Site") || headers.containsHeader(HttpHeaders.REFERER);
		String proxyScheme = headers.getFirst("X-Forwarded-Proto");
		boolean schemeDiffers = proxyScheme != null && !serverBaseUrl.startsWith(proxyScheme + ":");
		if (!fromBrowser && !schemeDiffers) {
			return serverBaseUrl;
		}
		return Objects.requireNonNullElse(UriComponentsBuilder.fromUriString(serverBaseUrl).build().getPath(), "/");
	}

}
