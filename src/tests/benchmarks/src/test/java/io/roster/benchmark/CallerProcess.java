package io.roster.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.benchmark.PoissonLoad.Result;

/**
 * A {@link SickApplication} in a process of its own, which runs several loads at once.
 */
final class CallerProcess implements AutoCloseable {

	private static final List<String> OPTIONS = List.of("-Xms256m", "-Xmx256m", "-XX:+UseSerialGC",
			// With two cores, the JDK's HTTP client would start a thread for each answer.
			"-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
			// The connections to a proxy stay open.
			"-Dhttp.maxConnections=200");

	private final ChildProcess process;

	private final Map<String, Result> results = new HashMap<>();

	/**
	 * Blocks until the application has started.
	 * @param without the beginnings of the names of libraries that it does not get
	 */
	CallerProcess(List<String> without, List<String> properties) throws IOException, InterruptedException {
		this.process = ChildProcess
			.launchWithout(without, OPTIONS, SickApplication.class, properties.toArray(String[]::new))
			.awaitReady(Duration.ofMinutes(2));
	}

	/** With no time, the load is one successful call. */
	void start(SickRow row, String url, Duration time) throws IOException {
		this.process.send(row.name() + " " + url + " " + time.toSeconds());
	}

	Result await(String url, Duration time) throws InterruptedException {
		Duration bound = time.plus(SickApplication.FIRST_CALL).plus(PoissonLoad.GRACE);
		while (!this.results.containsKey(url)) {
			ChildProcess.Line line = this.process.next(bound);
			if (line == null) {
				throw new IllegalStateException("No result for " + url + " after " + bound);
			}
			String[] words = line.text().split(" ", 2);
			this.results.put(words[0], Result.parse(words[1]));
		}
		return this.results.remove(url);
	}

	@Override
	public void close() {
		this.process.close();
	}

}
