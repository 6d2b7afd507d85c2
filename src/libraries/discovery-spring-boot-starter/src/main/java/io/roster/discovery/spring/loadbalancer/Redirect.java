package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

/**
 * The request that follows a redirect (RFC 9110, section 15.4). An HTTP client that
 * follows redirects by itself hides which server failed: the instance, or the one behind
 * the redirect. So the answer of the instance ends the exchange with it, and the rest is
 * a request of its own, for which no instance is responsible.
 *
 * @param method its method
 * @param uri where it goes to
 * @param sameBody whether it has the body of the first request
 * @param sameServer whether it goes to the same server
 * @param anew whether it has no header of the first request
 */
record Redirect(HttpMethod method, URI uri, boolean sameBody, boolean sameServer, boolean anew) {

	/** So many are followed, one after the other: the JDK's old client does so, too. */
	static final int MOST = 20;

	private static final List<Integer> STATUSES = List.of(301, 302, 303, 307, 308);

	private static final List<String> OF_THE_BODY = List.of(HttpHeaders.CONTENT_LENGTH, HttpHeaders.CONTENT_TYPE,
			HttpHeaders.CONTENT_ENCODING, HttpHeaders.TRANSFER_ENCODING);

	/** The credentials for one server are not for another. */
	private static final List<String> FOR_ONE_SERVER = List.of(HttpHeaders.AUTHORIZATION, HttpHeaders.COOKIE,
			HttpHeaders.ORIGIN, HttpHeaders.REFERER, HttpHeaders.HOST);

	/**
	 * Reads an answer.
	 * @param method the method of the request
	 * @param uri where the request went to
	 * @param status the status of the answer
	 * @param location where the answer leads to, if it says so
	 * @param anew whether the client makes a new request if the method changes
	 * @return {@code null} if the answer is no redirect
	 */
	static @Nullable Redirect of(HttpMethod method, URI uri, int status, @Nullable String location, boolean anew) {
		URI target = (location != null && STATUSES.contains(status)) ? resolve(uri, location) : null;
		if (target == null) {
			return null;
		}
		boolean get = (status == 303 && !method.equals(HttpMethod.HEAD))
				|| (status < 303 && method.equals(HttpMethod.POST));
		return new Redirect(get ? HttpMethod.GET : method, target, !get, isSameServer(uri, target),
				anew && get && !method.equals(HttpMethod.GET));
	}

	/** Many servers leave out the port if it is that of the scheme. */
	private static boolean isSameServer(URI uri, URI target) {
		return uri.getScheme().equalsIgnoreCase(target.getScheme()) && uri.getHost() != null
				&& uri.getHost().equalsIgnoreCase(target.getHost())
				&& Attempt.port(uri.getPort(), uri) == Attempt.port(target.getPort(), target);
	}

	/**
	 * Servers forget to encode blanks. What is no URI at all is left to the caller.
	 * {@link URI#resolve} drops the end of the path if there is only a query.
	 */
	private static @Nullable URI resolve(URI uri, String location) {
		String target = location.replace(" ", "%20");
		try {
			return target.startsWith("?")
					? URI.create(uri.getScheme() + "://" + uri.getRawAuthority() + uri.getRawPath() + target)
					: uri.resolve(target);
		}
		catch (IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Apache's client does not leave a server with credentials.
	 * @param headers those of the first request
	 */
	boolean takesCredentials(HttpHeaders headers) {
		return !this.sameServer && !this.anew
				&& (headers.containsHeader(HttpHeaders.AUTHORIZATION) || headers.containsHeader(HttpHeaders.COOKIE));
	}

	/** Leaves what belongs to the next request, too. */
	void adapt(HttpHeaders headers) {
		if (this.anew) {
			headers.clear();
		}
		if (!this.sameBody) {
			OF_THE_BODY.forEach(headers::remove);
		}
		if (!this.sameServer) {
			FOR_ONE_SERVER.forEach(headers::remove);
		}
	}

	boolean leavesTls(URI from) {
		return "https".equalsIgnoreCase(from.getScheme()) && !"https".equalsIgnoreCase(this.uri.getScheme());
	}

}
