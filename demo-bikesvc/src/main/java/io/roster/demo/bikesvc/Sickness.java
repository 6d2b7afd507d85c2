package io.roster.demo.bikesvc;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Whether this instance simulates a fault. The sickness ends by itself, because any
 * caller may start it without credentials.
 */
final class Sickness {

	static final Duration MAX_DURATION = Duration.ofMinutes(2);

	private final LongSupplier ticker;

	private volatile long endNanos;

	Sickness(LongSupplier ticker) {
		this.ticker = ticker;
		this.endNanos = ticker.getAsLong();
	}

	boolean sick() {
		return this.endNanos - this.ticker.getAsLong() > 0;
	}

	void sick(boolean sick) {
		this.endNanos = this.ticker.getAsLong() + (sick ? MAX_DURATION.toNanos() : 0);
	}

}
