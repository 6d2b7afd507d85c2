package io.roster.http.guard;

import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Keeps pages of other sites out of a process that asks nobody for credentials: they run
 * in a browser on a machine that may call it. Also refuses a {@code Host} that is not
 * among the {@link AllowedHosts}, because of DNS rebinding. With credentials this is not
 * needed, because a browser sends no bearer token by itself.
 */
public final class ForeignSiteFilter extends OncePerRequestFilter {

	/**
	 * What a browser says of a page of this process, and of an address that was typed.
	 */
	private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

	/** RFC 9110, section 9.2.1. */
	private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

	private final AllowedHosts hosts;

	private final JsonMapper json;

	public ForeignSiteFilter(AllowedHosts hosts, JsonMapper json) {
		this.hosts = hosts;
		this.json = json;
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		ProblemDetail refusal = refusal(request);
		if (refusal != null) {
			AccessProblem.write(response, this.json, refusal);
		}
		else {
			chain.doFilter(request, response);
		}
	}

	public @Nullable ProblemDetail refusal(HttpServletRequest request) {
		// Not the server name, which a forwarded header may have set.
		String host = request.getHeader(HttpHeaders.HOST);
		if (!this.hosts.allow(host, request.getLocalAddr())) {
			return AccessProblem.FOREIGN_HOST.because("The header Host names '" + host + "'.");
		}
		return (isOfOtherSite(request) && !isSafe(request.getMethod())) ? AccessProblem.CROSS_SITE
			.because("A browser sent this request for a page that is not of this service.") : null;
	}

	/**
	 * Whether a browser says that it sends the request for a page of another site.
	 * Without TLS, browsers say so of localhost and of addresses of this machine alone.
	 * Of any other name they say where the page is from, whenever a request may change
	 * something. No page can set the headers with which this is compared. Each proxy adds
	 * its value to X-Forwarded-Host: the first one is what the browser has sent.
	 */
	public static boolean isOfOtherSite(HttpServletRequest request) {
		String site = request.getHeader("Sec-Fetch-Site");
		if (site != null) {
			return !OWN_SITES.contains(site);
		}
		String origin = request.getHeader(HttpHeaders.ORIGIN);
		return origin != null && Stream.of(HttpHeaders.HOST, "X-Forwarded-Host")
			.map(request::getHeader)
			.filter(Objects::nonNull)
			.noneMatch((hosts) -> isAt(origin, hosts.replaceFirst(",.*", "").strip()));
	}

	/** A proxy may leave out the port: nginx does so with its variable $host. */
	private static boolean isAt(String origin, String host) {
		return Stream.of(origin, origin.replaceFirst(":\\d+$", ""))
			.anyMatch((page) -> page.equalsIgnoreCase("http://" + host) || page.equalsIgnoreCase("https://" + host));
	}

	public static boolean isSafe(String method) {
		return SAFE.contains(method);
	}

}
