package io.roster.command.config;

import java.util.stream.Stream;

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

	/**
	 * Prints the old value as a removed line and the new value as an added line, where
	 * present.
	 */
	public void printDiff(Terminal terminal) {
		line("- ", this.before).map(terminal::bad).forEach(terminal::print);
		line("+ ", this.value).map(terminal::good).forEach(terminal::print);
	}

	private Stream<String> line(String sign, @Nullable String text) {
		return Stream.ofNullable(text)
			.map((all) -> all.replace("\r", "\\r").replace("\n", "\\n"))
			.map((line) -> Terminal.shown(sign + this.key + "=" + line));
	}

}
