package io.roster.benchmark;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * What one operation has cost. Needs Linux.
 *
 * @param cpuMillis of the server, without its compilers and its garbage collector
 * @param millis until the client had the answer
 * @param bytes of the answer
 */
record Cost(double cpuMillis, double millis, long bytes) {

	private static final Pattern JVM_THREAD = Pattern.compile("C[12] Compiler|Sweeper|GC Thread|G1 |VM Thread");

	private static final int QUIET_MILLIS = 10;

	/** The kernel rounds the time of a process to ticks of 10 ms. */
	private static final int ROUNDING_MILLIS = 50;

	/**
	 * Measures an operation, with the work that the server does directly after it.
	 * @param operation returns the size of its answer
	 */
	static Cost of(long pid, Callable<Long> operation) throws Exception {
		ThreadTimes before = new ThreadTimes(pid);
		long processBefore = processMillis(pid);
		long start = System.nanoTime();
		long bytes = operation.call();
		double millis = (System.nanoTime() - start) / 1e6;
		Map<String, Double> threads = awaitQuiet(pid, QUIET_MILLIS).millisSince(before);
		double ofEndedThreads = processMillis(pid) - processBefore
				- threads.values().stream().mapToDouble(Double::doubleValue).sum();
		return new Cost(work(threads) + ((ofEndedThreads > ROUNDING_MILLIS) ? ofEndedThreads : 0), millis, bytes);
	}

	static ThreadTimes awaitQuiet(long pid) throws InterruptedException {
		return awaitQuiet(pid, QUIET_MILLIS);
	}

	/** Waits for a period in which the process uses under 5% of a core, at most 30 s. */
	static ThreadTimes awaitQuiet(long pid, int periodMillis) throws InterruptedException {
		long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
		ThreadTimes now = new ThreadTimes(pid);
		ThreadTimes before;
		do {
			before = now;
			Thread.sleep(periodMillis);
			now = new ThreadTimes(pid);
		}
		while (work(now.millisSince(before)) > periodMillis * 0.05 && System.nanoTime() < end);
		return now;
	}

	private static double work(Map<String, Double> threads) {
		return threads.entrySet()
			.stream()
			.filter((thread) -> !JVM_THREAD.matcher(thread.getKey()).lookingAt())
			.mapToDouble(Map.Entry::getValue)
			.sum();
	}

	private static long processMillis(long pid) {
		return ProcessHandle.of(pid).flatMap((process) -> process.info().totalCpuDuration()).orElseThrow().toMillis();
	}

	Cost cheaper(Cost other) {
		return (other.cpuMillis < this.cpuMillis) ? other : this;
	}

}
