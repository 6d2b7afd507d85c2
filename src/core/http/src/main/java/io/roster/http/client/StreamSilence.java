package io.roster.http.client;

import java.net.http.HttpHeaders;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long one of Roster's event streams has been silent. A reader sends
 * nothing, so silence is its only sign of a connection that a firewall has forgotten.
 * This class is thread-safe.
 */
public final class StreamSilence {

	private static final long DEFAULT_HEARTBEAT_MS = 5_000;

	/** A shorter interval would make a short pause of the server look like a loss. */
	private static final long MIN_HEARTBEAT_MS = 1_000;

	private static final int MAX_MISSED_HEARTBEATS = 3;

	private final LongSupplier ticker;

	private volatile long heartbeatMs = DEFAULT_HEARTBEAT_MS;

	private volatile long lastReceivedAt;

	/**
	 * Starts measuring, for a stream that is being requested.
	 * @param ticker the source of monotonic time, in nanoseconds
	 */
	public StreamSilence(LongSupplier ticker) {
		this.ticker = ticker;
		this.lastReceivedAt = ticker.getAsLong();
	}

	/**
	 * Records that the response has begun, and adopts the server's heartbeat interval.
	 * @param headers the headers of the response
	 */
	public void headersReceived(HttpHeaders headers) {
		dataReceived();
		long announced = headers.firstValueAsLong("Roster-Heartbeat-Ms").orElse(DEFAULT_HEARTBEAT_MS);
		this.heartbeatMs = Math.max(announced, MIN_HEARTBEAT_MS);
	}

	/**
	 * Records that a part of the stream has arrived.
	 */
	public void dataReceived() {
		this.lastReceivedAt = this.ticker.getAsLong();
	}

	/**
	 * Returns whether the reader should give up the stream.
	 * @return {@code true} if nothing has arrived for three heartbeat intervals
	 */
	public boolean isTooLong() {
		long limit = TimeUnit.MILLISECONDS.toNanos(MAX_MISSED_HEARTBEATS * this.heartbeatMs);
		return this.ticker.getAsLong() - this.lastReceivedAt > limit;
	}

}
