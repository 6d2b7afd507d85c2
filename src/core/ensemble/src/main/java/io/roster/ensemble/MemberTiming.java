package io.roster.ensemble;

import java.time.Duration;

/**
 * The timing settings of a member, which must be identical across an ensemble.
 *
 * @param tickTime the basic time unit, which determines the heartbeats and the precision
 * of session expiry
 * @param initLimit the number of ticks that a follower may take to connect to the leader
 * and catch up
 * @param syncLimit the number of ticks that a follower may lag behind before it is
 * dropped
 * @param minSessionTimeout the shortest session timeout that a client can negotiate
 * @param maxSessionTimeout the longest session timeout that a client can negotiate
 */
public record MemberTiming(Duration tickTime, int initLimit, int syncLimit, Duration minSessionTimeout,
		Duration maxSessionTimeout) {

	/**
	 * The default settings, taken from ZooKeeper's sample configuration.
	 */
	public static final MemberTiming DEFAULTS = ofTicks(Duration.ofSeconds(2), 10, 5);

	/**
	 * Validates the values.
	 * @throws IllegalArgumentException if a duration is not from 1 to
	 * {@link Integer#MAX_VALUE} milliseconds, a limit is below one tick, or the minimum
	 * session timeout exceeds the maximum
	 */
	public MemberTiming {
		requirePositive("tickTime", tickTime);
		requirePositive("minSessionTimeout", minSessionTimeout);
		requirePositive("maxSessionTimeout", maxSessionTimeout);
		if (initLimit < 1) {
			throw new IllegalArgumentException("initLimit must be at least 1 tick, but is " + initLimit);
		}
		if (syncLimit < 1) {
			throw new IllegalArgumentException("syncLimit must be at least 1 tick, but is " + syncLimit);
		}
		if (minSessionTimeout.compareTo(maxSessionTimeout) > 0) {
			throw new IllegalArgumentException(
					"minSessionTimeout must not be longer than maxSessionTimeout, but they are "
							+ minSessionTimeout.toMillis() + " ms and " + maxSessionTimeout.toMillis() + " ms");
		}
	}

	/**
	 * Creates settings with ZooKeeper's default range of session timeouts, 2 to 20 ticks.
	 * @param tickTime the length of a tick
	 * @param initLimit the limit for connecting and catching up, in ticks
	 * @param syncLimit the limit for lagging behind, in ticks
	 * @return the timing settings
	 */
	public static MemberTiming ofTicks(Duration tickTime, int initLimit, int syncLimit) {
		return new MemberTiming(tickTime, initLimit, syncLimit, tickTime.multipliedBy(2), tickTime.multipliedBy(20));
	}

	private static void requirePositive(String name, Duration time) {
		if (time.toMillis() < 1 || time.toMillis() > Integer.MAX_VALUE) {
			throw new IllegalArgumentException(
					name + " must be from 1 ms to " + Integer.MAX_VALUE + " ms, but is " + time.toMillis() + " ms");
		}
	}

}
