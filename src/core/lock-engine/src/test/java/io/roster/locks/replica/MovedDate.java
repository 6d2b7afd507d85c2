package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;

/** The system's date, plus an offset that a test changes. */
final class MovedDate extends Clock {

	private final AtomicLong seconds = new AtomicLong();

	void pass(Duration time) {
		this.seconds.addAndGet(time.toSeconds());
	}

	@Override
	public Instant instant() {
		return Instant.now().plusSeconds(this.seconds.get());
	}

	@Override
	public ZoneId getZone() {
		return ZoneOffset.UTC;
	}

	@Override
	public Clock withZone(ZoneId zone) {
		throw new UnsupportedOperationException();
	}

}
