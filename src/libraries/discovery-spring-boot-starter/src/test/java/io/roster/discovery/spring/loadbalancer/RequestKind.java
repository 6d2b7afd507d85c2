package io.roster.discovery.spring.loadbalancer;

import java.util.Locale;

import org.springframework.http.HttpMethod;

/**
 * What a caller sends.
 */
enum RequestKind {

	GET(HttpMethod.GET, ""),

	PUT(HttpMethod.PUT, "a bike"),

	POST(HttpMethod.POST, "a bike"),

	POST_WITHOUT_BODY(HttpMethod.POST, "");

	private final HttpMethod method;

	private final String body;

	RequestKind(HttpMethod method, String body) {
		this.method = method;
		this.body = body;
	}

	HttpMethod method() {
		return this.method;
	}

	String body() {
		return this.body;
	}

	boolean hasBody() {
		return !this.body.isEmpty();
	}

	@Override
	public String toString() {
		return name().replace('_', ' ').toLowerCase(Locale.ROOT);
	}

}
