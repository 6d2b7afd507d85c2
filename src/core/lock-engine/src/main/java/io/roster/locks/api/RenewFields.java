package io.roster.locks.api;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The optional body of a renew request.
 */
public record RenewFields(@Nullable String fencingToken, @Nullable String endAfter) {

	/**
	 * Parses {@code endAfter} as a duration, or returns {@code null} if the field is
	 * absent. Rejects the request as invalid if the text is not a duration with a unit.
	 */
	public @Nullable Duration parseEndAfter() {
		if (this.endAfter == null) {
			return null;
		}
		return RequestText.parseDuration("endAfter", this.endAfter, Duration.ZERO);
	}

}
