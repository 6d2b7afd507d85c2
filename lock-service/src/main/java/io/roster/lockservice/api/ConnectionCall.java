package io.roster.lockservice.api;

import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A call on a {@link CallConnection}: a request of the REST API, represented as a JSON
 * object.
 *
 * @param id an identifier that the client chooses, and that the reply repeats
 * @param method the HTTP method, which must be one that the REST API uses
 * @param path the request path, which must consist of visible ASCII characters
 * @param body the request body, if any
 */
record ConnectionCall(long id, String method, String path, @Nullable JsonNode body) {

	private static final Set<String> METHODS = Set.of("DELETE", "GET", "PATCH", "POST", "PUT");

	/**
	 * Rejects a missing or unsupported method, and a path that is missing or contains
	 * anything but visible ASCII characters.
	 */
	ConnectionCall {
		Objects.requireNonNull(method, "method");
		Objects.requireNonNull(path, "path");
		// Validate both values, because they are logged, and the method is also a metric
		// tag.
		boolean isVisibleAscii = path.chars().allMatch((character) -> character > ' ' && character <= '~');
		if (!METHODS.contains(method) || !isVisibleAscii) {
			throw new IllegalArgumentException("the method or the path is not valid for this API");
		}
	}

}
