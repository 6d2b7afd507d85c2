package io.roster.registry.access.signin;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line for each failed sign-in. The log is rate-limited, because anyone can
 * cause a failure.
 */
final class FailureLog {

	private static final Logger log = LoggerFactory.getLogger(SignIn.class);

	private static final int MAX_LINES_PER_MINUTE = 10;

	private static final int MAX_REASON_LENGTH = 500;

	private final LongSupplier ticker;

	private long minuteBegan;

	private int count;

	FailureLog(LongSupplier ticker) {
		this.ticker = ticker;
		this.minuteBegan = ticker.getAsLong();
	}

	/**
	 * Logs a warning unless the limit for the current minute has been reached. The last
	 * warning within the limit says that further ones are suppressed. The reason is
	 * truncated, and its control characters are replaced with spaces.
	 */
	synchronized void write(String reason) {
		long now = this.ticker.getAsLong();
		if (now - this.minuteBegan >= TimeUnit.MINUTES.toNanos(1)) {
			this.minuteBegan = now;
			this.count = 0;
		}
		this.count++;
		if (this.count <= MAX_LINES_PER_MINUTE) {
			String sanitized = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH))
				.replaceAll("\\p{Cc}", " ");
			String suffix = (this.count == MAX_LINES_PER_MINUTE) ? ". No further ones are logged in this minute" : "";
			log.warn("A sign-in has failed: {}{}", sanitized, suffix);
		}
	}

}
