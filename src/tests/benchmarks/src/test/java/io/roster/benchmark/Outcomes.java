package io.roster.benchmark;

import java.util.Locale;

/**
 * What became of the pairs of acquire and release of one load.
 */
final class Outcomes {

	private final Samples times = new Samples();

	private int failedCalls;

	/** On the clock of {@link System#nanoTime()}. */
	private long lastDone;

	private long longestGap;

	private long begun;

	/** Of all runs, each until its last pair was done. */
	private long elapsed;

	/** A run begins. The time since the last one is no gap. */
	synchronized void begin(long now) {
		this.begun = now;
		this.lastDone = now;
	}

	synchronized void end() {
		long now = System.nanoTime();
		this.elapsed += now - this.begun;
		noteGap(now);
	}

	/** A pair is done, which was due at that time. */
	synchronized void done(long due) {
		long now = System.nanoTime();
		this.times.add(now - due);
		noteGap(now);
	}

	private void noteGap(long now) {
		this.longestGap = Math.max(this.longestGap, now - this.lastDone);
		this.lastDone = now;
	}

	synchronized void failed(Exception ex) {
		this.failedCalls++;
		if (this.failedCalls == 1) {
			System.err.println("The first of the failed calls: " + ex);
		}
	}

	/** For {@link Told#parse}. */
	@Override
	public synchronized String toString() {
		return String.format(Locale.ROOT, "%d %d %f %f %f %f %f %f", this.times.count(), this.failedCalls,
				this.times.median(), this.times.millis(99), this.times.millis(99.9), this.times.millis(100),
				this.longestGap / 1e6, this.times.count() * 1e9 / this.elapsed);
	}

	/**
	 * The same for the process that asked, with times in milliseconds.
	 *
	 * @param done how many pairs
	 * @param failedCalls acquires and releases that were repeated
	 * @param longestGap in which no pair was done
	 * @param rate pairs per second
	 */
	record Told(int done, int failedCalls, double median, double p99, double p999, double longest, double longestGap,
			double rate) {

		static Told parse(String line) {
			String[] words = line.split(" ", -1);
			return new Told(Integer.parseInt(words[0]), Integer.parseInt(words[1]), Double.parseDouble(words[2]),
					Double.parseDouble(words[3]), Double.parseDouble(words[4]), Double.parseDouble(words[5]),
					Double.parseDouble(words[6]), Double.parseDouble(words[7]));
		}

	}

}
