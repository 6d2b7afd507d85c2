package io.roster.coordination.read;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time of a mirror's last response or event. This class is thread-safe.
 */
public final class LastContact {

	private static final int SILENT_HEARTBEATS = 3;

	private final LongSupplier ticker;

	private final long heartbeatNanos;

	private volatile long nanos;

	public LastContact(LongSupplier ticker, Duration heartbeat) {
		this.ticker = ticker;
		this.heartbeatNanos = heartbeat.toNanos();
		this.nanos = ticker.getAsLong();
	}

	/**
	 * Records that a response or event has just arrived.
	 */
	public void record() {
		this.nanos = this.ticker.getAsLong();
	}

	public Duration age() {
		return Duration.ofNanos(Math.max(0, elapsedNanos()));
	}

	public boolean isHeartbeatDue() {
		return elapsedNanos() >= this.heartbeatNanos;
	}

	/**
	 * Returns whether the server has been silent for so long that the mirror is stale.
	 */
	public boolean isTooOld() {
		return elapsedNanos() > SILENT_HEARTBEATS * this.heartbeatNanos;
	}

	private long elapsedNanos() {
		return this.ticker.getAsLong() - this.nanos;
	}

}
