package io.roster.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The template from which a client builds the URI of an instance, equivalent to Curator's
 * {@code UriSpec}. Braces enclose variables such as {@code scheme}, {@code address},
 * {@code port} and {@code ssl-port}.
 *
 * @param parts the literals and variables of the template, in order
 */
public record UriSpec(List<Part> parts) {

	/**
	 * The default template of Spring Cloud ZooKeeper.
	 */
	public static final String DEFAULT = "{scheme}://{address}:{port}";

	private static final Pattern BALANCED = Pattern.compile("(?:[^{}]|\\{[^{}]*\\})*+");

	/**
	 * A literal or a variable in the template.
	 *
	 * @param value the literal text or the name of the variable
	 * @param variable whether this part is a variable
	 */
	record Part(String value, boolean variable) {
	}

	/**
	 * Parses a template. Omits empty parts, and strips the whitespace around variable
	 * names.
	 * @param text the template, such as {@link #DEFAULT}
	 * @return the parsed template
	 * @throws IllegalArgumentException if the braces are unbalanced or nested
	 */
	public static UriSpec parse(String text) {
		if (!BALANCED.matcher(text).matches()) {
			throw new IllegalArgumentException("the braces of a URI specification must come in pairs, as in '" + DEFAULT
					+ "', and these do not: '" + text + "'");
		}
		List<Part> parts = new ArrayList<>();
		boolean insideBraces = false;
		for (String piece : text.split("[{}]", -1)) {
			if (!piece.isEmpty()) {
				String value = insideBraces ? piece.strip() : piece;
				parts.add(new Part(value, insideBraces));
			}
			insideBraces = !insideBraces;
		}
		return new UriSpec(List.copyOf(parts));
	}

}
