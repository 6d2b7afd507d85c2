package io.roster.discovery.lane;

import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The names of lanes. An instance in a lane registers as {@code service@lane}. So a
 * caller that knows nothing of lanes never finds it.
 */
public final class Lanes {

	/** No lane has this name: meters and logs name the reserve of a service by it. */
	public static final String RESERVE = "reserve";

	private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?", Pattern.CASE_INSENSITIVE);

	private Lanes() {
	}

	/**
	 * Reads the name of a lane. Case, and spaces around it, do not matter.
	 * @param text any text
	 * @return the name in lower case, or {@code null} if the text is none
	 */
	public static @Nullable String parse(String text) {
		String name = text.strip();
		return NAME.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : null;
	}

	/**
	 * Reads the name of a lane, as {@link #parse} does.
	 * @param text any text
	 * @return the name in lower case
	 * @throws IllegalArgumentException if the text is none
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
	 * The name under which an instance registers.
	 * @param service its service
	 * @param lane its lane, {@code null} for none
	 * @return such as {@code bikes@anna}, or {@code bikes}
	 */
	public static String registeredName(String service, @Nullable String lane) {
		return (lane != null) ? service + '@' + lane : service;
	}

	/**
	 * The lane in a registered name.
	 * @param registeredName such as {@code bikes@anna}
	 * @return the lane, or {@code null} for none
	 */
	public static @Nullable String laneOf(String registeredName) {
		int at = registeredName.lastIndexOf('@');
		return (at > 0) ? parse(registeredName.substring(at + 1)) : null;
	}

	/**
	 * The service in a registered name.
	 * @param registeredName such as {@code bikes@anna}
	 * @return the name without its lane
	 */
	public static String serviceOf(String registeredName) {
		return (laneOf(registeredName) != null) ? registeredName.substring(0, registeredName.lastIndexOf('@'))
				: registeredName;
	}

}
