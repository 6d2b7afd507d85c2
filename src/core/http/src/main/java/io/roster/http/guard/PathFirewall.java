package io.roster.http.guard;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/**
 * The names in paths are anything that ZooKeeper takes, percent-encoded; the API checks
 * them. Rules and API match the same, undecoded path, segment by segment. A bare
 * semicolon is refused: Spring MVC takes what follows it for a parameter of the segment,
 * and {@code pay;eu} for {@code pay}, which is another name.
 */
public final class PathFirewall extends StrictHttpFirewall {

	public PathFirewall() {
		setAllowSemicolon(true);
		setAllowUrlEncodedSlash(true);
		setAllowUrlEncodedDoubleSlash(true);
		setAllowUrlEncodedPeriod(true);
		setAllowUrlEncodedPercent(true);
		setAllowBackSlash(true);
		// After decoding, %00 is three characters of a name.
		getDecodedUrlBlocklist().removeIf((part) -> part.startsWith("%"));
	}

	@Override
	public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
		if (hasParameters(request)) {
			throw new RequestRejectedException("The path has a semicolon");
		}
		return super.getFirewalledRequest(request);
	}

	public static boolean hasParameters(HttpServletRequest request) {
		return request.getRequestURI().indexOf(';') >= 0;
	}

}
