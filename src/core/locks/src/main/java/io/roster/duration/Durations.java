package io.roster.duration;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parser of durations.
 */
public final class Durations {

	private static final Pattern PART = Pattern.compile("(\\d+)(ns|us|ms|s|m|h|d) ?");

	private static final Map<String, ChronoUnit> UNITS = Map.of("ns", ChronoUnit.NANOS, "us", ChronoUnit.MICROS, "ms",
			ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d",
			ChronoUnit.DAYS);

	private Durations() {
	}

	/**
	 * Reads {@code 500ms}, {@code 1h30m}, ISO-8601 such as {@code PT30S}, or {@code 0}.
	 * The units are ns, us, ms, s, m, h and d, in either case. Any other number needs a
	 * unit, because readers would assume different ones.
	 * @param text any text
	 * @return the duration, which may be negative; empty if the text is none
	 */
	public static Optional<Duration> parse(String text) {
		String lower = text.strip().toLowerCase(Locale.ROOT);
		if (lower.equals("0")) {
			return Optional.of(Duration.ZERO);
		}
		try {
			return lower.contains("p") ? Optional.of(Duration.parse(lower)) : sumOfParts(lower);
		}
		catch (DateTimeException | ArithmeticException | NumberFormatException ex) {
			return Optional.empty();
		}
	}

	private static Optional<Duration> sumOfParts(String text) {
		String sign = (text.startsWith("-") || text.startsWith("+")) ? text.substring(0, 1) : "";
		Matcher part = PART.matcher(text);
		Duration sum = Duration.ZERO;
		int position = sign.length();
		do {
			if (!part.region(position, text.length()).lookingAt()) {
				return Optional.empty();
			}
			sum = sum.plus(Duration.of(Long.parseLong(sign + part.group(1)), UNITS.get(part.group(2))));
			position = part.end();
		}
		while (position < text.length());
		return Optional.of(sum);
	}

}
