package io.roster.shapes;

import java.util.Map;

import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Calls a local port. An answer with an error status is an exception. */
final class Http {

	private final RestClient client;

	private final String url;

	Http(int port) {
		JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
		requests.setReadTimeout(Program.TIMEOUT);
		this.url = "http://127.0.0.1:" + port;
		this.client = RestClient.builder().requestFactory(requests).baseUrl(this.url).build();
	}

	String url() {
		return this.url;
	}

	JsonNode json(String path) {
		return this.client.get().uri(path).retrieve().requiredBody(JsonNode.class);
	}

	String text(HttpMethod method, String path) {
		String text = this.client.method(method).uri(path).retrieve().body(String.class);
		return (text != null) ? text : "";
	}

	void send(HttpMethod method, String path, Map<String, String> body) {
		this.client.method(method)
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.body(body)
			.retrieve()
			.toBodilessEntity();
	}

}
