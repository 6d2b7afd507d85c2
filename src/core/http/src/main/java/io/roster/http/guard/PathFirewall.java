package io.roster.http.guard;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.web.firewall.FirewalledRequest;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/**
 * A {@link StrictHttpFirewall} that allows paths to contain any percent-encoded name that
 * ZooKeeper accepts. The API validates the names. The access rules and the API both match
 * the same undecoded path, segment by segment.
 * <p>
 * An unencoded semicolon is rejected. Spring MVC treats the text after it as a parameter
 * of the segment, and would read {@code pay;eu} as the different name {@code pay}.
 */
public final class PathFirewall extends StrictHttpFirewall {

	/**
	 * Creates a firewall that allows backslashes, and encoded semicolons, slashes,
	 * periods and percent signs.
	 */
	public PathFirewall() {
		setAllowSemicolon(true);
		setAllowUrlEncodedSlash(true);
		setAllowUrlEncodedDoubleSlash(true);
		setAllowUrlEncodedPeriod(true);
		setAllowUrlEncodedPercent(true);
		setAllowBackSlash(true);
		// In a decoded path, a sequence such as %00 is just three characters of a name.
		getDecodedUrlBlocklist().removeIf((part) -> part.startsWith("%"));
	}

	@Override
	public FirewalledRequest getFirewalledRequest(HttpServletRequest request) {
		if (hasSemicolon(request)) {
			throw new RequestRejectedException("The path has a semicolon");
		}
		return super.getFirewalledRequest(request);
	}

	/**
	 * Returns whether the request path contains an unencoded semicolon.
	 */
	public static boolean hasSemicolon(HttpServletRequest request) {
		return request.getRequestURI().indexOf(';') >= 0;
	}

}
