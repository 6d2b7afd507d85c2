package io.roster.demo.bikesvc;

import java.time.Duration;

/**
 * The durations that slow down a rental for demonstration purposes.
 *
 * @param maxWait how long to wait for the bike's lock
 * @param hold how long to hold the lock before the bike is rented
 * @param pause how long to sleep between the last check of the lock and the write. This
 * simulates a paused process, so the lock is renewed only if the pause is zero
 */
record RentalTimes(Duration maxWait, Duration hold, Duration pause) {

	boolean isPaused() {
		return !this.pause.isZero();
	}

}
