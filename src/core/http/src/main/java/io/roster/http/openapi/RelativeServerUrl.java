package io.roster.http.openapi;

import java.util.Objects;

import org.springdoc.core.customizers.ServerBaseUrlCustomizer;

import org.springframework.http.HttpRequest;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Reduces the server's URL in an OpenAPI document to its path. Behind a proxy, a service
 * does not know the scheme, host and port that its clients use.
 */
public final class RelativeServerUrl implements ServerBaseUrlCustomizer {

	@Override
	public String customize(String serverBaseUrl, HttpRequest request) {
		return Objects.requireNonNullElse(UriComponentsBuilder.fromUriString(serverBaseUrl).build().getPath(), "/");
	}

}
