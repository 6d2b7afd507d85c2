package io.roster.discovery.spring.loadbalancer.redirect;

import java.net.URI;

import org.springframework.http.HttpMethod;

/**
 * The rules by which Roster follows a redirect for an HTTP library. They imitate the
 * library, except where it would repeat a write after a 303, or replace a {@code DELETE}
 * or {@code PATCH} with a {@code GET} after a 302.
 */
public enum RedirectRules {

	/** RFC 9110, section 15.4, which Apache's client and the JDK's client implement. */
	STANDARD,

	/** The JDK's {@code HttpURLConnection}. */
	URL_CONNECTION,

	/** Reactor Netty's client. */
	REACTOR_NETTY;

	/** Following a read loses no write, so a read is followed with every library. */
	boolean follows(HttpMethod method, int status, URI from, URI target) {
		boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
		return this != URL_CONNECTION || reads
				|| (status != 308 && from.getScheme().equalsIgnoreCase(target.getScheme()));
	}

	boolean continuesWithGet(HttpMethod method, int status) {
		if (status == 303) {
			return !method.equals(HttpMethod.HEAD);
		}
		return status < 303 && method.equals(HttpMethod.POST) && this != REACTOR_NETTY;
	}

}
