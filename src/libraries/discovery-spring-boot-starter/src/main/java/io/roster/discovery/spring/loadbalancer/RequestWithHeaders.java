package io.roster.discovery.spring.loadbalancer;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.support.HttpRequestWrapper;

/**
 * {@link HttpRequestWrapper} that replaces the headers of a request.
 */
public final class RequestWithHeaders extends HttpRequestWrapper {

	private final HttpHeaders headers;

	public RequestWithHeaders(HttpRequest request, HttpHeaders headers) {
		super(request);
		this.headers = headers;
	}

	@Override
	public HttpHeaders getHeaders() {
		return this.headers;
	}

}
