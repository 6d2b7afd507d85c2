package io.roster.registry.config;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a step that is an undo or a rollback.
 * <p>
 * Released servers ignore a {@link ConfigRecord} with an unknown field, so the mark is
 * stored in front of the reason. It begins with a blank, which no caller's reason does.
 * An undo without a reason has no blank, as in the releases.
 */
@Schema(name = "ConfigurationReversal", description = "Marks an undo or a rollback.")
public record Reversal(Kind kind, @Schema(description = "The step that was undone, or whose values were brought back",
		example = "4294967311") String step) {

	private static final Pattern MARKED = Pattern.compile("(Undo of| Undo of| Rollback to) step (\\d{1,19})");

	private static final String SEPARATOR = ": ";

	/** Returns the reason that the step has if its author gives none. */
	public String defaultReason() {
		return ((this.kind == Kind.UNDO) ? "Undo of step " : "Rollback to step ") + this.step;
	}

	/** Returns the text that stores this mark and the reason. */
	String mark(@Nullable String reason) {
		if (reason != null && !reason.equals(defaultReason())) {
			return " " + defaultReason() + SEPARATOR + reason;
		}
		return (this.kind == Kind.UNDO) ? defaultReason() : " " + defaultReason();
	}

	/** Returns the mark in a stored reason, or {@code null} if it has none. */
	static @Nullable Reversal markOf(@Nullable String stored) {
		if (stored == null) {
			return null;
		}
		Matcher mark = MARKED.matcher(stored.startsWith(" ") ? stored.split(SEPARATOR, 2)[0] : stored);
		if (!mark.matches()) {
			return null;
		}
		return new Reversal(mark.group(1).contains("Undo") ? Kind.UNDO : Kind.ROLLBACK, mark.group(2));
	}

	/** Returns a stored reason as its author gave it, or the default reason. */
	static @Nullable String reasonOf(@Nullable String stored) {
		Reversal mark = markOf(stored);
		if (mark == null) {
			return stored;
		}
		String[] parts = Objects.requireNonNull(stored).split(SEPARATOR, 2);
		return (parts.length == 2) ? parts[1] : mark.defaultReason();
	}

	public enum Kind {

		UNDO, ROLLBACK

	}

}
