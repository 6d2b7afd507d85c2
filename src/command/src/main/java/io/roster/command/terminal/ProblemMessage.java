package io.roster.command.terminal;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A problem that a command reports.
 *
 * @param headline what is wrong, and why
 * @param detail a second line, such as the affected callers
 */
public record ProblemMessage(String headline, @Nullable String detail) {

	/**
	 * Returns the headline prefixed with "!", followed by the indented detail, if any.
	 * Control characters are not escaped yet.
	 */
	public List<String> lines() {
		String first = "! " + this.headline;
		return (this.detail != null) ? List.of(first, "  " + this.detail) : List.of(first);
	}

	/** Returns the headline and any detail, separated by a space, for JSON. */
	public String text() {
		return (this.detail != null) ? this.headline + " " + this.detail : this.headline;
	}

}
