package io.roster.acceptance.siege;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;

/**
 * Calls a service with an API key.
 *
 * @param service the service
 * @param key the key
 */
record ApiClient(RunningApplication service, String key) {

	Http.Answer get(String path) {
		return call("GET", path, "");
	}

	Http.Answer call(String method, String path, String json) {
		return Http.send(HttpRequest.newBuilder(this.service.uri(path))
			.header("Authorization", "Bearer " + this.key)
			.header("Content-Type", "application/json")
			.method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json)));
	}

}
