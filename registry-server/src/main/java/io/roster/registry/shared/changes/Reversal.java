package io.roster.registry.shared.changes;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a step that is an undo or a rollback.
 * <p>
 * The mark is stored, so its format must not change. A history record has the mark in
 * front of its reason, and its first entry in the change log has it in its name. The mark
 * begins with a blank, which no caller's reason does. An undo without a reason has no
 * blank.
 * <p>
 * A rollback to before a step brings back the values after the preceding transaction, and
 * {@code step} names that transaction. So a client that ignores {@code before} is not led
 * to the values of the step itself.
 */
@Schema(name = "ConfigurationReversal", description = "Marks an undo or a rollback.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Reversal(Kind kind,
		@Schema(description = "The step that was undone, or whose values were brought back",
				example = "4294967311") String step,
		@Schema(description = "The step, if a rollback went back to just before it",
				example = "4294967312") @Nullable String before) {

	private static final Pattern MARKED = Pattern
		.compile("(Undo of| Undo of| Rollback to| Rollback to before) step (\\d{1,19})");

	private static final Pattern RECORD_NAME = Pattern.compile("change-(undo|rollback|before)-(\\d{1,19})-.+");

	private static final String SEPARATOR = ": ";

	/** Creates the mark of the undo of a step. */
	public static Reversal undoOf(String step) {
		return new Reversal(Kind.UNDO, step, null);
	}

	/** Creates the mark of a rollback to the values after a step. */
	public static Reversal rollbackTo(String step) {
		return new Reversal(Kind.ROLLBACK, step, null);
	}

	/** Creates the mark of a rollback to the values from just before a step. */
	public static Reversal rollbackToBefore(String step) {
		return new Reversal(Kind.ROLLBACK, new BigInteger(step).subtract(BigInteger.ONE).toString(), step);
	}

	/** Returns the step that the caller has named. */
	public String namedStep() {
		return (this.before != null) ? this.before : this.step;
	}

	/** Returns the reason that the step has if its author gives none. */
	public String defaultReason() {
		if (this.before != null) {
			return "Rollback to before step " + this.before;
		}
		return ((this.kind == Kind.UNDO) ? "Undo of step " : "Rollback to step ") + this.step;
	}

	/** Returns the text that stores this mark and the reason. */
	public String mark(@Nullable String reason) {
		if (reason != null && !reason.equals(defaultReason())) {
			return " " + defaultReason() + SEPARATOR + reason;
		}
		return (this.kind == Kind.UNDO) ? defaultReason() : " " + defaultReason();
	}

	/** Returns the mark in a stored reason, or {@code null} if it has none. */
	public static @Nullable Reversal markOf(@Nullable String stored) {
		if (stored == null) {
			return null;
		}
		Matcher mark = MARKED.matcher(stored.startsWith(" ") ? stored.split(SEPARATOR, 2)[0] : stored);
		return mark.matches() ? of(mark) : null;
	}

	/** Returns a stored reason as its author gave it, or the default reason. */
	public static @Nullable String reasonOf(@Nullable String stored) {
		Reversal mark = markOf(stored);
		if (mark == null) {
			return stored;
		}
		String[] parts = Objects.requireNonNull(stored).split(SEPARATOR, 2);
		return (parts.length == 2) ? parts[1] : mark.defaultReason();
	}

	/** Returns the beginning of the name of an entry in the change log. */
	String recordPrefix() {
		String label = (this.before != null) ? "before" : this.kind.name().toLowerCase(Locale.ROOT);
		return "change-" + label + "-" + namedStep() + "-";
	}

	/** Returns the mark in the name of an entry, or {@code null} if it has none. */
	static @Nullable Reversal markIn(String recordName) {
		Matcher mark = RECORD_NAME.matcher(recordName);
		return mark.matches() ? of(mark) : null;
	}

	private static Reversal of(Matcher mark) {
		String label = mark.group(1).toLowerCase(Locale.ROOT);
		if (label.contains("undo")) {
			return undoOf(mark.group(2));
		}
		return label.contains("before") ? rollbackToBefore(mark.group(2)) : rollbackTo(mark.group(2));
	}

	public enum Kind {

		UNDO, ROLLBACK

	}

}
