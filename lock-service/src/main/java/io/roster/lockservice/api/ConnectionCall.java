package io.roster.lockservice.api;

import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A call on a {@link CallConnection}: a request of the REST API in one JSON object.
 *
 * @param id what the client calls it; its answer has the same id
 * @param method the method of the request, one of those that the REST API has
 * @param path its path, in visible ASCII characters
 * @param body its body, if it has one
 */
record ConnectionCall(long id, String method, String path, @Nullable JsonNode body) {

	private static final Set<String> METHODS = Set.of("DELETE", "GET", "PATCH", "POST", "PUT");

	ConnectionCall {
		Objects.requireNonNull(method, "method");
		Objects.requireNonNull(path, "path");
		// Both are written to logs, and the method to metrics.
		if (!METHODS.contains(method) || path.chars().anyMatch((character) -> character <= ' ' || character > '~')) {
			throw new IllegalArgumentException("the method or the path is none of the API");
		}
	}

}
