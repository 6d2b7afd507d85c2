package io.roster.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * How a reader builds the address of an instance: Curator's {@code UriSpec}, a text in
 * which braces enclose names such as {@code scheme}, {@code address}, {@code port} and
 * {@code ssl-port}.
 *
 * @param parts the literal texts and the names
 */
public record UriSpec(List<Part> parts) {

	/** Spring Cloud ZooKeeper's default. */
	public static final String DEFAULT = "{scheme}://{address}:{port}";

	private static final Pattern BALANCED = Pattern.compile("(?:[^{}]|\\{[^{}]*\\})*+");

	/**
	 * A piece of the text.
	 *
	 * @param value the text or the name
	 * @param variable whether it is a name
	 */
	record Part(String value, boolean variable) {
	}

	public static UriSpec parse(String text) {
		if (!BALANCED.matcher(text).matches()) {
			throw new IllegalArgumentException("the braces of a URI specification must come in pairs, as in '" + DEFAULT
					+ "', and these do not: '" + text + "'");
		}
		List<Part> parts = new ArrayList<>();
		boolean inside = false;
		for (String piece : text.split("[{}]", -1)) {
			if (!piece.isEmpty()) {
				parts.add(inside ? new Part(piece.strip(), true) : new Part(piece, false));
			}
			inside = !inside;
		}
		return new UriSpec(List.copyOf(parts));
	}

}
