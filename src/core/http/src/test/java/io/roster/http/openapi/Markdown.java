package io.roster.http.openapi;

import java.util.regex.Pattern;

/**
 * Makes Markdown of the plain text in OpenAPI documents and configuration metadata.
 */
public final class Markdown {

	/** Calls, properties and names of fields, which plain text does not mark as code. */
	private static final Pattern CODE = Pattern.compile("(?<![\\w/.`-])(?:(?:GET|PUT|POST|PATCH|DELETE) /[\\w/{}-]+"
			+ "|(?:roster|spring)(?:\\.[\\w-]+)+(?:=\\w+)?|[a-z]+(?:[A-Z][a-z]*)+|\\w+=\\w+|/[a-z]+(?:/[\\w-]+)*)"
			+ "(?![\\w/`])");

	private Markdown() {
	}

	/**
	 * Marks code, and escapes what Markdown would read as HTML.
	 * @param text plain text
	 * @return Markdown
	 */
	public static String of(String text) {
		return CODE.matcher(text.replace("<", "&lt;")).replaceAll("`$0`");
	}

	/**
	 * A row of a table.
	 * @param cells Markdown
	 * @return the row
	 */
	public static String row(String... cells) {
		return "| " + String.join(" | ", cells).replace("\n\n", "<br>") + " |";
	}

}
