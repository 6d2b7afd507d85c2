package io.roster.discovery.spring.loadbalancer.redirect;

import java.net.URI;

import org.springframework.http.HttpMethod;

/**
 * The rules by which an HTTP library follows a redirect. The libraries differ, and a
 * load-balanced request must have the same result as any other request.
 */
public enum RedirectRules {

	/** RFC 9110, section 15.4, which Apache's client and the JDK's client implement. */
	STANDARD,

	/** The JDK's {@code HttpURLConnection}. */
	URL_CONNECTION,

	/** Jetty's client. */
	JETTY,

	/** Reactor Netty's client. */
	REACTOR_NETTY;

	/** Following a read loses no write, and released programs rely on it. */
	boolean follows(HttpMethod method, int status, URI from, URI target) {
		boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
		return this != URL_CONNECTION || reads
				|| (status != 308 && from.getScheme().equalsIgnoreCase(target.getScheme()));
	}

	boolean continuesWithGet(HttpMethod method, int status) {
		if (status > 303 || method.equals(HttpMethod.HEAD)) {
			return false;
		}
		boolean post = method.equals(HttpMethod.POST);
		return switch (this) {
			case STANDARD -> status == 303 || post;
			case URL_CONNECTION -> post;
			case JETTY -> status == 303 || post || (status == 302 && !method.equals(HttpMethod.PUT));
			case REACTOR_NETTY -> status == 303;
		};
	}

}
