package io.roster.locks.api;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The body of a renewal, which may be left out.
 */
public record RenewFields(@Nullable String fencingToken, @Nullable String endAfter) {

	public @Nullable Duration parseEndAfter() {
		return (this.endAfter != null) ? RequestText.duration("endAfter", this.endAfter, Duration.ZERO) : null;
	}

}
