package io.roster.locks.client;

import java.time.Duration;

/**
 * A call of the REST API, however it travels and whichever replica gets it.
 *
 * @param method the HTTP method
 * @param path the path, percent-encoded
 * @param body the body as JSON, or an empty text
 * @param timeout how long the answer may take
 */
record Request(String method, String path, String body, Duration timeout) {

	/**
	 * The call as it travels on a {@link Connection}.
	 * @param id the id of its answer
	 */
	String toJson(long id) {
		return "{\"id\":" + id + ",\"method\":\"" + this.method + "\",\"path\":\"" + this.path + "\""
				+ (this.body.isEmpty() ? "" : ",\"body\":" + this.body) + "}";
	}

}
