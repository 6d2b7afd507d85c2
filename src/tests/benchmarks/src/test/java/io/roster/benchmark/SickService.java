package io.roster.benchmark;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.roster.benchmark.SickInstance.Answer;

/**
 * The instances of one row and one contender, and the requests that reach them. All
 * instances are healthy until {@link #begin()}.
 */
final class SickService implements Closeable {

	static final int INSTANCES = Factor.multiply(4);

	/** The index of the special instance. */
	static final int SPECIAL = 3;

	static final int QUARTERS = 4;

	private static final Answer HEALTHY = new Answer(204, Duration.ofMillis(200));

	/** What a starting instance needs more at first. It falls evenly to nothing. */
	private static final Duration COLD = Duration.ofMillis(1_800);

	private final String name;

	private final SickRow row;

	private final Duration time;

	private final List<SickInstance> instances = new ArrayList<>();

	/** By instance, and by the quarter of the time. */
	private int[][] arrivals = new int[INSTANCES][QUARTERS];

	private final Map<String, Integer> posts = new HashMap<>();

	/** The instance of the last request. */
	private int last;

	/** Requests in a row at that instance. */
	private int streak;

	private int longestStreak;

	private boolean begun;

	private long beginning;

	/**
	 * Until when an instance that sheds load is busy, in nanoseconds from the beginning.
	 */
	private long busyUntil;

	SickService(String name, SickRow row, Duration time) {
		this.name = name;
		this.row = row;
		this.time = time;
		IntStream.range(0, INSTANCES).forEach((i) -> this.instances.add(new SickInstance((uri) -> answer(i, uri))));
	}

	static String id(int instance) {
		return "instance-" + instance;
	}

	String name() {
		return this.name;
	}

	SickRow row() {
		return this.row;
	}

	int port(int instance) {
		return this.instances.get(instance).port();
	}

	int weight(int instance) {
		return (this.row.weighted() && instance != SPECIAL) ? 33 : 1;
	}

	/** Whether the instance joins the service only at the beginning. */
	boolean starts(int instance) {
		return this.row == SickRow.STARTING && instance == SPECIAL;
	}

	/** For how long a starting instance is slow. */
	Duration warmUp() {
		return this.time.dividedBy(2);
	}

	/** Makes one instance special, and starts to count. */
	void begin() throws IOException {
		switch (this.row) {
			case SILENT -> this.instances.get(SPECIAL).fallSilent();
			case FROZEN -> this.instances.get(SPECIAL).freeze();
			case DEAD_WEBSOCKET -> this.instances.get(SPECIAL).die();
			case DEAD_BY_COOKIE, DEAD_PREFERRED -> this.instances.get(preferred()).die();
			default -> {
			}
		}
		synchronized (this) {
			this.arrivals = new int[INSTANCES][QUARTERS];
			this.beginning = System.nanoTime();
			this.begun = true;
		}
	}

	private synchronized int preferred() {
		if (this.longestStreak < 10) {
			throw new IllegalStateException("The requests for " + this.name + " do not stick to one instance");
		}
		return this.last;
	}

	private synchronized Answer answer(int instance, String uri) {
		long elapsed = this.begun ? System.nanoTime() - this.beginning : 0;
		this.arrivals[instance][(int) Math.min(QUARTERS - 1, QUARTERS * elapsed / this.time.toNanos())]++;
		this.streak = (instance == this.last) ? this.streak + 1 : 1;
		this.longestStreak = Math.max(this.longestStreak, this.streak);
		this.last = instance;
		if (this.begun && this.row == SickRow.POST) {
			this.posts.merge(uri, 1, Integer::sum);
		}
		if (!this.begun || instance != SPECIAL) {
			return HEALTHY;
		}
		return switch (this.row) {
			case ERRORS, RARE_ERRORS, LIGHT_ERRORS -> new Answer(500, Duration.ZERO);
			case HALF_ERRORS -> (arrivals(SPECIAL) % 2 == 0) ? HEALTHY : new Answer(500, Duration.ZERO);
			case POST -> new Answer(503, Duration.ZERO);
			case SHEDDING -> {
				if (elapsed < this.busyUntil) {
					yield new Answer(429, Duration.ZERO);
				}
				this.busyUntil = elapsed + HEALTHY.delay().toNanos();
				yield HEALTHY;
			}
			case STARTING -> {
				double cold = Math.max(0, 1 - (double) elapsed / warmUp().toNanos());
				yield new Answer(HEALTHY.status(), HEALTHY.delay().plusNanos((long) (cold * COLD.toNanos())));
			}
			default -> HEALTHY;
		};
	}

	private int arrivals(int instance) {
		return Arrays.stream(this.arrivals[instance]).sum();
	}

	/** From 0 to 1. */
	synchronized double share(int instance) {
		return (double) arrivals(instance) / IntStream.range(0, INSTANCES).map(this::arrivals).sum();
	}

	/** The same in one quarter of the time. */
	synchronized double share(int instance, int quarter) {
		return (double) this.arrivals[instance][quarter]
				/ Arrays.stream(this.arrivals).mapToInt((quarters) -> quarters[quarter]).sum();
	}

	/** How often the same POST has arrived at most, at all instances together. */
	synchronized int mostArrivalsOfAPost() {
		return this.posts.isEmpty() ? 0 : Collections.max(this.posts.values());
	}

	@Override
	public void close() throws IOException {
		for (SickInstance instance : this.instances) {
			instance.close();
		}
	}

}
