package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import io.roster.locks.queue.FencingFloor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the date from which a replica raises the floor, unless the date is
 * implausible. The floor never falls, so one raise from a date in the future would keep
 * all correct clocks below the floor until that date. Confined to the serial executor.
 */
final class FloorClock {

	/** A date that is below every floor, so that the floor rises by the least step. */
	static final Instant NO_DATE = Instant.EPOCH;

	private static final Logger log = LoggerFactory.getLogger(FloorClock.class);

	/** The 63 bits end in 2094. The rest is left for raises without a clock. */
	private static final Instant LATEST = Instant.parse("2080-01-01T00:00:00Z");

	/** Each start and each election raises the floor, so longer pauses are rare. */
	private static final Duration LONGEST_PAUSE = Duration.ofDays(2 * 365);

	/** Clocks differ, and many raises in a row bring the floor ahead of them. */
	private static final Duration LONGEST_LEAD = Duration.ofHours(1);

	private final Clock clock;

	private boolean wasWrong;

	FloorClock(Clock clock) {
		this.clock = clock;
	}

	/**
	 * Returns the date for a raise.
	 * @param floor the floor so far
	 * @param isLossKnown whether the floor may be from data of any age
	 * @return the clock's date, or {@link #NO_DATE}
	 */
	Instant now(FencingFloor floor, boolean isLossKnown) {
		Instant now = this.clock.instant();
		boolean isFloorRecent = floor.base() > 0 && !isLossKnown;
		boolean isAhead = now.isAfter(LATEST) || (isFloorRecent && now.isAfter(floor.date().plus(LONGEST_PAUSE)));
		boolean isWrong = isAhead || now.plus(LONGEST_LEAD).isBefore(floor.date());
		if (isWrong && !this.wasWrong) {
			log.warn(
					"The fencing tokens do not follow the clock: it shows {}, and the last raise was at {}. "
							+ "They may fall after a loss of data. Check the clocks, and run 'roster raise-tokens'",
					now, floor.date());
		}
		this.wasWrong = isWrong;
		return isWrong ? NO_DATE : now;
	}

}
