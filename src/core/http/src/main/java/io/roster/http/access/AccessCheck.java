package io.roster.http.access;

import java.util.List;

import io.roster.http.guard.AllowedHosts;
import io.roster.http.guard.ForeignSiteFilter;
import io.roster.http.guard.PathFirewall;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.header.HeaderWriter;
import org.springframework.security.web.header.writers.CacheControlHeadersWriter;
import org.springframework.security.web.header.writers.CompositeHeaderWriter;
import org.springframework.security.web.header.writers.ContentSecurityPolicyHeaderWriter;
import org.springframework.security.web.header.writers.HstsHeaderWriter;
import org.springframework.security.web.header.writers.XContentTypeOptionsHeaderWriter;
import org.springframework.security.web.header.writers.XXssProtectionHeaderWriter;
import org.springframework.security.web.header.writers.frameoptions.XFrameOptionsHeaderWriter;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Asks the deciders of Spring Security's filters about a request, for a filter that
 * stands before these. It refuses nothing itself: a request that it does not admit goes
 * on to the filters, which say why.
 */
public final class AccessCheck {

	/**
	 * A console and the API's description, in a browser: everything comes from this
	 * server, and nobody puts it into a page of his own. Styles are set by attributes in
	 * both; images may be in the styles.
	 */
	private static final String CONTENT_SECURITY_POLICY = "default-src 'self'; style-src 'self' 'unsafe-inline'; "
			+ "img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

	/** Of every answer: Spring Security's defaults, and the policy. */
	static final HeaderWriter HEADERS = new CompositeHeaderWriter(List.of(new XContentTypeOptionsHeaderWriter(),
			new XXssProtectionHeaderWriter(), new CacheControlHeadersWriter(), new HstsHeaderWriter(),
			new XFrameOptionsHeaderWriter(), new ContentSecurityPolicyHeaderWriter(CONTENT_SECURITY_POLICY)));

	private final PathFirewall firewall;

	private final ForeignSiteFilter foreignSites;

	private final AccessMode mode;

	private final AccessRules rules;

	private final BodyLimitFilter bodies;

	AccessCheck(PathFirewall firewall, AllowedHosts hosts, JsonMapper json, AccessMode mode, AccessRules rules,
			BodyLimitFilter bodies) {
		this.firewall = firewall;
		this.foreignSites = new ForeignSiteFilter(hosts, json);
		this.mode = mode;
		this.rules = rules;
		this.bodies = bodies;
	}

	/**
	 * Checks the path, the credentials, the role and the length of the body.
	 * @param request a request whose body is not read yet
	 * @return its caller; {@code null} if the filters must look at the request
	 */
	public @Nullable Caller admit(HttpServletRequest request) {
		try {
			HttpServletRequest checked = this.firewall.getFirewalledRequest(request);
			Caller caller = this.bodies.isSmall(checked) ? authenticate(checked) : null;
			// Otherwise each rule parses the path.
			ServletRequestPathUtils.parseAndCache(checked);
			return (caller != null && this.rules.authorize(caller, checked).isGranted()) ? caller : null;
		}
		catch (RequestRejectedException | AuthenticationException | IllegalArgumentException ex) {
			return null;
		}
		finally {
			ServletRequestPathUtils.clearParsedRequestPath(request);
		}
	}

	private @Nullable Caller authenticate(HttpServletRequest request) {
		if (this.mode.isOpen()) {
			return (this.foreignSites.refusal(request) == null) ? Caller.anonymous() : null;
		}
		Authentication token = this.mode.credentials(request);
		return (token != null) ? Caller.in(this.mode.authenticationManager().authenticate(token)) : null;
	}

	/**
	 * Sets the headers that the filters add to every answer.
	 * @param request an admitted request
	 * @param response its response
	 */
	public void writeHeaders(HttpServletRequest request, HttpServletResponse response) {
		HEADERS.writeHeaders(request, response);
	}

}
