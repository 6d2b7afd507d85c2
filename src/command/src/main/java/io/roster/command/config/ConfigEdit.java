package io.roster.command.config;

import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * A change to one configuration property.
 *
 * @param application the application, with its profile
 * @param key the name of the property
 * @param before the stored value, or {@code null} if there is none
 * @param value the new value, or {@code null} for a deletion
 */
public record ConfigEdit(String application, String key, @Nullable String before, @Nullable String value) {

	/** What the server shows in place of a secret. */
	static final String MASK = "******";

	/**
	 * Prints the old value as a removed line and the new value as an added line, where
	 * present.
	 */
	public void printDiff(Terminal terminal) {
		if (this.before != null) {
			terminal.print(terminal.red(formatLine("- ", this.before)));
		}
		if (this.value != null) {
			terminal.print(terminal.green(formatLine("+ ", this.value)));
		}
	}

	private String formatLine(String sign, String text) {
		String singleLine = text.replace("\r", "\\r").replace("\n", "\\n");
		return Terminal.escape(sign + this.key + "=" + singleLine);
	}

}
