package io.roster.locks.client;

import java.time.Duration;

/**
 * A request to the REST API, independent of the transport and of the replica that
 * receives it.
 *
 * @param method the HTTP method
 * @param path the percent-encoded path
 * @param body the JSON body, or an empty string if there is none
 * @param timeout the maximum time to wait for the response
 */
record Request(String method, String path, String body, Duration timeout) {

	/**
	 * Serializes this request as the JSON object that is sent over a {@link Connection}.
	 * @param id the id that correlates the response with this request
	 */
	String toJson(long id) {
		String bodyField = this.body.isEmpty() ? "" : ",\"body\":" + this.body;
		return "{\"id\":" + id + ",\"method\":\"" + this.method + "\",\"path\":\"" + this.path + "\"" + bodyField + "}";
	}

}
