package io.roster.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A {@link LockLoad}, as the process sees it that started it.
 */
final class LoadProcess implements AutoCloseable {

	private static final Duration BOUND = Duration.ofSeconds(120);

	private final String kind;

	private final ChildProcess process;

	/**
	 * Starts the process and returns at once.
	 * @param kind the kind of clients, see {@link LockLoad#main}
	 * @param address what they connect to
	 * @param trusted for TLS, the file with the certificate of the server
	 */
	LoadProcess(String kind, String address, String... trusted) throws IOException {
		this.kind = kind;
		this.process = ChildProcess.launchForSpeed(LockLoad.class,
				Stream.concat(Stream.of(kind, address), Stream.of(trusted)).toArray(String[]::new));
	}

	LoadProcess awaitReady() throws InterruptedException {
		this.process.awaitReady();
		return this;
	}

	/** ShedLock cannot wait, so its clients cannot share a lock. */
	boolean canRun(Load load) {
		return !this.kind.equals("shedlock") || load.locks().endsWith("*");
	}

	void run(Load load, Duration time) throws Exception {
		start(load, time);
		awaitEnd();
	}

	/** Returns at once. */
	void start(Load load, Duration time) throws IOException {
		this.process.send("run " + load + " " + time.toMillis());
	}

	void awaitEnd() throws InterruptedException {
		answer();
	}

	/**
	 * Takes the first lock, and returns the nanoseconds for that and for creating the
	 * client.
	 */
	long timeFirstLock(String lock) throws Exception {
		this.process.send("first " + lock);
		return Long.parseLong(answer());
	}

	/**
	 * Acquires and releases a lock so many times, and returns the nanoseconds of the last
	 * pair. With a {@code *} at the end of the name, each pair has a new lock.
	 */
	long timeLastPair(String lock, int pairs) throws Exception {
		this.process.send("pairs " + lock + " " + pairs);
		return Long.parseLong(answer());
	}

	/** Ends the warm-up. */
	void forget() throws Exception {
		this.process.send("forget");
		answer();
	}

	/** What all runs of a load came to since the warm-up. */
	Outcomes.Told tell(Load load) throws Exception {
		this.process.send("tell " + load);
		return Outcomes.Told.parse(answer());
	}

	String kind() {
		return this.kind;
	}

	long pid() {
		return this.process.pid();
	}

	private String answer() throws InterruptedException {
		ChildProcess.Line answer = this.process.next(BOUND);
		if (answer == null) {
			throw new IllegalStateException(
					"The clients of locks have not ended after " + BOUND + ". Is the machine too slow for their rate?");
		}
		return answer.text();
	}

	@Override
	public void close() {
		this.process.close();
	}

	/**
	 * What clients do.
	 *
	 * @param locks the name of their lock; with a {@code *} at its end, each has its own
	 * @param rate pairs of acquire and release per second, of all clients together; 0 for
	 * as many as they can
	 * @param holdMillis how long a client holds its lock
	 */
	record Load(int clients, String locks, int rate, int holdMillis) {

		Load(int clients, String locks, int rate) {
			this(clients, locks, rate, 0);
		}

		static Load parse(String text) {
			String[] parts = text.split(",", -1);
			return new Load(Integer.parseInt(parts[0]), parts[1], Integer.parseInt(parts[2]),
					Integer.parseInt(parts[3]));
		}

		@Override
		public String toString() {
			return this.clients + "," + this.locks + "," + this.rate + "," + this.holdMillis;
		}

	}

}
