package io.roster.locks.spring.persistence;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Date;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Recognizes values that a database column has rounded or padded. A Hibernate session
 * keeps a value exactly as the application wrote it, so such a difference does not
 * indicate a change by another writer.
 */
final class ColumnRounding {

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	private ColumnRounding() {
	}

	/**
	 * Returns whether the stored value could be the written value after the column has
	 * rounded it (decimals and times), dropped the time of day, or added or removed
	 * trailing blanks.
	 */
	static boolean explainsDifference(@Nullable Object written, @Nullable Object stored) {
		if (written instanceof BigDecimal exact && stored instanceof BigDecimal rounded) {
			return exact.setScale(rounded.scale(), RoundingMode.HALF_UP).compareTo(rounded) == 0;
		}
		if (written instanceof String text && stored instanceof String padded) {
			return StringUtils.trimTrailingCharacter(text, ' ').equals(StringUtils.trimTrailingCharacter(padded, ' '));
		}
		boolean hasInstant = !(written instanceof java.sql.Date) && !(written instanceof java.sql.Time);
		if (hasInstant && written instanceof Date exact && stored instanceof Timestamp rounded) {
			return isRounded(exact.toInstant(), rounded.toInstant());
		}
		if (written instanceof Temporal exact && stored instanceof Temporal rounded) {
			return rounded.isSupported(ChronoField.NANO_OF_SECOND) && isRounded(exact, rounded);
		}
		return false;
	}

	/**
	 * The precision of the rounded time is the unit of its last non-zero fractional
	 * digit, or one second if there is none.
	 */
	private static boolean isRounded(Temporal exact, Temporal rounded) {
		long nanos = rounded.getLong(ChronoField.NANO_OF_SECOND);
		long precisionNanos = 1;
		while (precisionNanos < NANOS_PER_SECOND && nanos % (precisionNanos * 10) == 0) {
			precisionNanos *= 10;
		}
		return Duration.between(exact, rounded).abs().compareTo(Duration.ofNanos(precisionNanos)) < 0
				|| isStartOfSameDay(exact, rounded);
	}

	/** A {@code date} column keeps only the day, in the JVM's time zone or in UTC. */
	private static boolean isStartOfSameDay(Temporal exact, Temporal rounded) {
		if (exact instanceof LocalDateTime local) {
			return local.truncatedTo(ChronoUnit.DAYS).equals(rounded);
		}
		return exact.isSupported(ChronoField.INSTANT_SECONDS) && Stream.of(ZoneId.systemDefault(), ZoneOffset.UTC)
			.map((zone) -> Instant.from(exact).atZone(zone).truncatedTo(ChronoUnit.DAYS).toInstant())
			.anyMatch(Instant.from(rounded)::equals);
	}

}
