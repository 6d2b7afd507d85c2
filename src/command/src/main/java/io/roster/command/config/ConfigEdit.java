package io.roster.command.config;

import java.util.stream.Stream;

import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * What a command changes of one property.
 *
 * @param application the application, with its profile
 * @param key the name of the property
 * @param before the stored value, {@code null} for none
 * @param value the new value, {@code null} for a deletion
 */
public record ConfigEdit(String application, String key, @Nullable String before, @Nullable String value) {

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
