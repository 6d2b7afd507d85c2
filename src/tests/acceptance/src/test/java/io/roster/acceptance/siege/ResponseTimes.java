package io.roster.acceptance.siege;

import java.time.Duration;
import java.util.Arrays;

import io.roster.acceptance.Http;

/**
 * How long a call takes when nothing else happens.
 *
 * @param median half of the calls took no longer
 * @param slow 99 of 100 calls took no longer
 */
record ResponseTimes(Duration median, Duration slow) {

	private static final int CALLS = 500;

	/** Measures a call, after as many that are not counted. */
	static ResponseTimes of(Call call) {
		long[] nanos = new long[CALLS];
		for (int i = -CALLS; i < CALLS; i++) {
			long start = System.nanoTime();
			Http.Answer answer = call.make();
			if (answer.status() / 100 != 2) {
				throw new AssertionError("the call is answered " + answer);
			}
			nanos[Math.max(i, 0)] = System.nanoTime() - start;
		}
		Arrays.sort(nanos);
		return new ResponseTimes(Duration.ofNanos(nanos[CALLS / 2]), Duration.ofNanos(nanos[CALLS * 99 / 100]));
	}

	/** Whether this is about as fast, on a machine that has other work too. */
	boolean isBackTo(ResponseTimes before) {
		return this.median.compareTo(before.median.multipliedBy(2).plusMillis(5)) <= 0
				&& this.slow.compareTo(before.slow.multipliedBy(3).plusMillis(50)) <= 0;
	}

	@Override
	public String toString() {
		return "%.1f ms, slow %.1f ms".formatted(this.median.toNanos() / 1e6, this.slow.toNanos() / 1e6);
	}

	/** One call. */
	@FunctionalInterface
	interface Call {

		Http.Answer make();

	}

}
