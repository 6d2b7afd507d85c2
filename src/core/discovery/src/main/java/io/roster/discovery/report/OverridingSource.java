package io.roster.discovery.report;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes the property source that overrides a stored value, without revealing
 * credentials.
 * <p>
 * Every viewer can read a report, and Spring names a property source after its location.
 * A URL can contain credentials in its user information, path or parameters, so only its
 * scheme is reported. The names of local files are reported in full.
 */
public final class OverridingSource {

	private static final String HAS_PRIORITY = " has priority";

	private static final Pattern URL_SCHEME = Pattern.compile("\\b[A-Za-z][A-Za-z0-9+.-]{0,30}://");

	private static final Pattern USER_OR_PARAMETER = Pattern.compile("[@?=;]|://");

	private OverridingSource() {
	}

	/**
	 * Returns the reason to report for an overridden value:
	 * {@code <source> has priority}, filtered by {@link #withoutCredentials}.
	 * @param sourceName the name of the property source that has priority
	 * @return a reason without credentials
	 */
	public static String reason(String sourceName) {
		return withoutCredentials(sourceName + HAS_PRIORITY);
	}

	/**
	 * Replaces a reason that may contain credentials. If it contains a URL, the
	 * replacement only names the scheme. If it otherwise contains an at sign, a question
	 * mark, an equals sign, a semicolon or {@code ://}, the replacement is a generic
	 * text.
	 * @param reason the reason that an instance reports for an overridden value
	 * @return the replacement, or the given reason if it is harmless
	 */
	public static String withoutCredentials(String reason) {
		Matcher scheme = URL_SCHEME.matcher(reason);
		if (scheme.find()) {
			return "a source at " + scheme.group() + "…" + HAS_PRIORITY;
		}
		if (USER_OR_PARAMETER.matcher(reason).find()) {
			return "a source whose name may contain credentials" + HAS_PRIORITY;
		}
		return reason;
	}

}
