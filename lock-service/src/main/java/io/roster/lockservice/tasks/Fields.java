package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * Checks the fields that clients send about tasks. A check fails with an
 * {@link InvalidLockRequestException}.
 */
final class Fields {

	private static final int MAX_ELEMENTS = 100;

	private static final int MAX_TEXT_CHARS = 200;

	/** ZooKeeper refuses the names {@code .} and {@code ..}. */
	private static final Pattern TASK = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._~-]{1,200}");

	private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	/** JSON needs six bytes for each of these, and they could forge a line of a log. */
	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

	/** Not all clients can display a year with five digits. */
	private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

	private static final long MAX_DURATION_MS = ChronoUnit.CENTURIES.getDuration().toMillis();

	private Fields() {
	}

	static String taskId(@Nullable String value) {
		return matching("task", value, TASK, "1 to 200 letters, digits and ._~-");
	}

	static String uuid(String field, @Nullable String value) {
		return matching(field, value, UUID, "a UUID").toLowerCase(Locale.ROOT);
	}

	static @Nullable Duration optionalMillis(String field, @Nullable Long value) {
		if (value != null && (value < 0 || value > MAX_DURATION_MS)) {
			throw invalid(field, "from 0 to " + MAX_DURATION_MS, value.toString());
		}
		return (value != null) ? Duration.ofMillis(value) : null;
	}

	/** Checks a list of objects. An error names the position of the object. */
	static <T, R> List<R> list(String field, @Nullable List<@Nullable T> values, Function<T, R> check) {
		if (values == null || values.size() > MAX_ELEMENTS) {
			throw new InvalidLockRequestException(field,
					"%s is a list of at most %d objects.".formatted(field, MAX_ELEMENTS));
		}
		List<R> checked = new ArrayList<>();
		for (T value : values) {
			String position = field + "[" + checked.size() + "]";
			if (value == null) {
				throw new InvalidLockRequestException(position, position + " is an object, and not null.");
			}
			try {
				checked.add(check.apply(value));
			}
			catch (InvalidLockRequestException ex) {
				throw new InvalidLockRequestException(position + "." + ex.field(), String.valueOf(ex.getMessage()));
			}
		}
		return checked;
	}

	static String required(String field, @Nullable String value) {
		if (value == null || value.isBlank()) {
			throw new InvalidLockRequestException(field, "The field %s is required.".formatted(field));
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

	static <E extends Enum<E>> E constant(String field, String value, Set<E> allowed) {
		return allowed.stream()
			.filter((each) -> each.name().equals(value))
			.findFirst()
			.orElseThrow(() -> invalid(field, "one of " + allowed, value));
	}

	static @Nullable Instant optionalTime(String field, @Nullable String value) {
		return (value != null) ? time(field, value) : null;
	}

	static Instant time(String field, String value) {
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
