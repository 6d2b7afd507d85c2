package io.roster.registry.shared.changes;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Connects the entries of one drain or undrain of a host, which has a transaction for
 * each instance. The id is stored in the names of the records, so its format must not
 * change.
 *
 * @param value twelve hexadecimal digits
 */
public record HostChangeId(String value) {

	private static final int DIGITS = 12;

	private static final Pattern RECORD_NAME = Pattern.compile("host-(\\p{XDigit}+)-.+");

	/**
	 * Creates the id for a new change.
	 * @return a random id
	 */
	public static HostChangeId create() {
		return new HostChangeId(HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), DIGITS));
	}

	/** Returns the value in the name of a record, or {@code null} if it has none. */
	static @Nullable String valueIn(String recordName) {
		Matcher matcher = RECORD_NAME.matcher(recordName);
		return matcher.matches() ? matcher.group(1) : null;
	}

	String recordPrefix() {
		return "host-" + this.value + "-";
	}

}
