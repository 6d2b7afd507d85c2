package io.roster.locks.replica;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import io.roster.locks.queue.FencingFloor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the date from which a replica raises the floor (the offset that is added to
 * every fencing token), unless the date is implausible. The floor never falls, so a
 * single raise from a date in the future would keep all correct clocks below the floor
 * until that date. Confined to the serial executor.
 */
final class FloorClock {

	/**
	 * A date that is below every floor, so that the floor rises by the smallest step.
	 */
	static final Instant NO_DATE = Instant.EPOCH;

	private static final Logger log = LoggerFactory.getLogger(FloorClock.class);

	/**
	 * The latest plausible date. The 63 bits of a token run out in 2094, and the
	 * remaining years are reserved for raises without a clock.
	 */
	private static final Instant LATEST_DATE = Instant.parse("2080-01-01T00:00:00Z");

	/**
	 * The longest plausible time since the last raise. Every start and every election
	 * raises the floor, so longer gaps are rare.
	 */
	private static final Duration MAX_TIME_SINCE_RAISE = Duration.ofDays(2 * 365);

	/**
	 * The maximum time by which the floor may be ahead of the clock. Clocks differ, and
	 * many consecutive raises move the floor ahead of them.
	 */
	private static final Duration MAX_FLOOR_LEAD = Duration.ofHours(1);

	private final Clock clock;

	private boolean wasWrong;

	FloorClock(Clock clock) {
		this.clock = clock;
	}

	/**
	 * Returns the date to use for a raise. Logs a warning when the clock becomes
	 * implausible.
	 * @param floor the current floor
	 * @param isLossKnown whether data has been lost, so that the floor may be arbitrarily
	 * old
	 * @return the clock's date, or {@link #NO_DATE} if it is after {@link #LATEST_DATE},
	 * too far behind the floor, or too far ahead of it. The last check is skipped after a
	 * loss of data and for a floor that was never raised
	 */
	Instant dateForRaise(FencingFloor floor, boolean isLossKnown) {
		Instant now = this.clock.instant();
		boolean isFloorRecent = floor.base() > 0 && !isLossKnown;
		boolean isAhead = now.isAfter(LATEST_DATE)
				|| (isFloorRecent && now.isAfter(floor.date().plus(MAX_TIME_SINCE_RAISE)));
		boolean isWrong = isAhead || now.plus(MAX_FLOOR_LEAD).isBefore(floor.date());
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
