package io.roster.lockservice.tasks;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.roster.locks.InvalidLockRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.jspecify.annotations.Nullable;

/**
 * The unchecked fields of a run that has ended, from a client or from a znode.
 */
@Schema(name = "TaskRunReport", description = "A run that has ended. Texts are cut to 200 characters.")
public record RunReport(
		@Schema(description = "The id of the task: up to 200 letters, digits and ._~-",
				example = "Billing.close-5f0c7c2e", requiredMode = RequiredMode.REQUIRED) @Nullable String task,
		@Schema(description = "The name of the task", example = "Billing.close",
				requiredMode = RequiredMode.REQUIRED) @Nullable String name,
		@Schema(description = "When the task is due next", format = "date-time") @Nullable String nextDue,
		@Schema(description = "For a fixed rate, the end of the period in which the task is due next",
				format = "date-time") @Nullable String nextDueBy,
		@Schema(description = "The id of the run, a UUID", example = "9d3d7c11-7d0c-4a53-9c0e-6a2f6f1f3f12",
				requiredMode = RequiredMode.REQUIRED) @Nullable String id,
		@Schema(description = "ENDED means that the result is unknown", allowableValues = {
				"SUCCEEDED", "FAILED", "SKIPPED", "LOST", "ENDED" },
				requiredMode = RequiredMode.REQUIRED) @Nullable String result,
		@Schema(description = "When the run was due", format = "date-time") @Nullable String due,
		@Schema(description = "When the run began, or was skipped", format = "date-time",
				requiredMode = RequiredMode.REQUIRED) @Nullable String start,
		@Schema(description = "How long the run took") @Nullable Long durationMs,
		@Schema(description = "The name of the application", example = "billing") @Nullable String application,
		@Schema(description = "The owner of the run's lease", example = "billing-1") @Nullable String owner,
		@Schema(description = "The service of the instance", example = "billing") @Nullable String service,
		@Schema(description = "The host and port of the instance", example = "10.0.0.7:8080") @Nullable String endpoint,
		@Schema(description = "The class of the exception, without its message",
				example = "java.net.ConnectException") @Nullable String exception,
		@Schema(description = "Why the run was skipped",
				allowableValues = { "BUSY", "FAILED", "LATE", "STOPPED" }) @Nullable String reason,
		@Schema(description = "Who held the lock when the run was skipped",
				example = "billing-2") @Nullable String holder){

	private static final int MAX_TEXT_CHARS = 200;

	/** ZooKeeper refuses the names {@code .} and {@code ..}. */
	private static final Pattern TASK = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._~-]{1,200}");

	private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	/** JSON needs six bytes for each of these, and they could forge a line of a log. */
	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

	/** Not all clients can display a year with five digits. */
	private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

	private static final long MAX_DURATION_MS = ChronoUnit.CENTURIES.getDuration().toMillis();

	private static final Set<Run.Result> ENDS = EnumSet.complementOf(EnumSet.of(Run.Result.RUNNING));

	/**
	 * Checks the fields, and cuts long texts.
	 * @throws InvalidLockRequestException if a field is missing or invalid
	 */
	TaskRun check() {
		return check(constant("result", required("result", this.result), ENDS));
	}

	/** Checks the fields like {@link #check()}, but uses the given result. */
	TaskRun check(Run.Result result) {
		String task = matching("task", this.task, TASK, "1 to 200 letters, digits and ._~-");
		String id = matching("id", this.id, UUID, "a UUID").toLowerCase(Locale.ROOT);
		if (this.durationMs != null && (this.durationMs < 0 || this.durationMs > MAX_DURATION_MS)) {
			throw invalid("durationMs", "from 0 to " + MAX_DURATION_MS, this.durationMs.toString());
		}
		Run.SkipReason reason = (this.reason != null)
				? constant("reason", this.reason, EnumSet.allOf(Run.SkipReason.class)) : null;
		Run run = new Run(id, result, optionalTime("due", this.due), time("start", required("start", this.start)),
				this.durationMs, optionalText(this.application), optionalText(this.owner), optionalText(this.service),
				optionalText(this.endpoint), optionalText(this.exception), reason, optionalText(this.holder));
		return new TaskRun(task, text(required("name", this.name)), optionalTime("nextDue", this.nextDue),
				optionalTime("nextDueBy", this.nextDueBy), run);
	}

	private static String required(String field, @Nullable String value) {
		if (value == null || value.isBlank()) {
			throw new InvalidLockRequestException(field, "A run needs the field %s.".formatted(field));
		}
		return value;
	}

	private static String matching(String field, @Nullable String value, Pattern pattern, String expected) {
		String present = required(field, value);
		if (!pattern.matcher(present).matches()) {
			throw invalid(field, expected, present);
		}
		return present;
	}

	private static <E extends Enum<E>> E constant(String field, String value, Set<E> allowed) {
		return allowed.stream()
			.filter((each) -> each.name().equals(value))
			.findFirst()
			.orElseThrow(() -> invalid(field, "one of " + allowed, value));
	}

	private static @Nullable Instant optionalTime(String field, @Nullable String value) {
		return (value != null) ? time(field, value) : null;
	}

	private static Instant time(String field, String value) {
		Instant time;
		try {
			time = Instant.parse(value);
		}
		catch (DateTimeParseException _) {
			throw invalid(field, "a time such as 2026-01-31T04:00:00Z", value);
		}
		if (time.isBefore(Instant.EPOCH) || time.isAfter(LATEST)) {
			throw invalid(field, "a time in the years 1970 to 9999", value);
		}
		return time.truncatedTo(ChronoUnit.MILLIS);
	}

	static @Nullable String optionalText(@Nullable String value) {
		return (value != null && !value.isBlank()) ? text(value) : null;
	}

	static String text(String value) {
		String cut = (value.length() > MAX_TEXT_CHARS) ? value.substring(0, MAX_TEXT_CHARS - 1) + "…" : value;
		return UNPRINTABLE.matcher(cut).replaceAll("\uFFFD");
	}

	private static InvalidLockRequestException invalid(String field, String expected, String value) {
		return new InvalidLockRequestException(field,
				"%s is %s, and not '%s'.".formatted(field, expected, text(value)));
	}

}
