package io.roster.demo.bikesvc;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A switch that makes this instance simulate a fault. The fault ends automatically,
 * because any caller can start it without credentials.
 */
final class Sickness {

	static final Duration MAX_DURATION = Duration.ofMinutes(2);

	private final LongSupplier ticker;

	private volatile long endNanos;

	/**
	 * Creates a switch that is initially off.
	 * @param ticker a monotonic clock, in nanoseconds
	 */
	Sickness(LongSupplier ticker) {
		this.ticker = ticker;
		this.endNanos = ticker.getAsLong();
	}

	/**
	 * Returns whether the simulated fault is active.
	 */
	boolean isSick() {
		return this.endNanos - this.ticker.getAsLong() > 0;
	}

	/**
	 * Starts the simulated fault for {@link #MAX_DURATION}, or ends it immediately.
	 */
	void setSick(boolean sick) {
		long durationNanos = sick ? MAX_DURATION.toNanos() : 0;
		this.endNanos = this.ticker.getAsLong() + durationNanos;
	}

}
