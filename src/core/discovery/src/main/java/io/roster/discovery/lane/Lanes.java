package io.roster.discovery.lane;

import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Utility methods for lane names. An instance in a lane registers as
 * {@code service@lane}, so callers that are unaware of lanes never discover it.
 */
public final class Lanes {

	/**
	 * The name that identifies the reserve of a service in metrics and logs. Not allowed
	 * as a lane name.
	 */
	public static final String RESERVE = "reserve";

	private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?", Pattern.CASE_INSENSITIVE);

	private Lanes() {
	}

	/**
	 * Parses a lane name, ignoring case and surrounding whitespace. A name has 1 to 40
	 * characters: ASCII letters and digits, with optional hyphens between them. Unlike
	 * {@link #require}, accepts {@link #RESERVE}.
	 * @param text the text to parse
	 * @return the name in lower case, or {@code null} if the text is not a valid lane
	 * name
	 */
	public static @Nullable String parse(String text) {
		String name = text.strip();
		return NAME.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : null;
	}

	/**
	 * Parses a lane name like {@link #parse}, but rejects invalid and reserved names.
	 * @param text the text to parse
	 * @return the name in lower case
	 * @throws IllegalArgumentException if the text is not a valid lane name, or is
	 * {@link #RESERVE}
	 */
	public static String require(String text) {
		String name = parse(text);
		if (name == null) {
			throw new IllegalArgumentException("The name of a lane has 1 to 40 letters from a to z and digits, "
					+ "and may have hyphens between them.");
		}
		if (name.equals(RESERVE)) {
			throw new IllegalArgumentException("The name '" + RESERVE + "' stands for other data centres.");
		}
		return name;
	}

	/**
	 * Returns the name under which an instance registers.
	 * @param service the name of the service
	 * @param lane the lane of the instance, or {@code null} for none
	 * @return the registered name, such as {@code bikes@anna} or {@code bikes}
	 */
	public static String registeredName(String service, @Nullable String lane) {
		return (lane != null) ? service + '@' + lane : service;
	}

	/**
	 * Extracts the lane, which follows the last at sign, from a registered name.
	 * @param registeredName a name such as {@code bikes@anna}
	 * @return the lane in lower case, or {@code null} if there is no valid lane or no
	 * service precedes it
	 */
	public static @Nullable String laneOf(String registeredName) {
		int separatorIndex = registeredName.lastIndexOf('@');
		if (separatorIndex <= 0) {
			return null;
		}
		return parse(registeredName.substring(separatorIndex + 1));
	}

	/**
	 * Extracts the service from a registered name.
	 * @param registeredName a name such as {@code bikes@anna}
	 * @return the name without its lane, or the whole name if it has no valid lane
	 */
	public static String serviceOf(String registeredName) {
		if (laneOf(registeredName) == null) {
			return registeredName;
		}
		return registeredName.substring(0, registeredName.lastIndexOf('@'));
	}

}
