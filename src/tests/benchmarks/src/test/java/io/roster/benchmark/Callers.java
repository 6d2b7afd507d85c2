package io.roster.benchmark;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The callers of services in one process of a {@link Fleet}, and how many of them know
 * the last change. The next change comes when all know it.
 */
final class Callers {

	/** Said when all callers in this process know that an instance came or went. */
	static final String CHANGED = "changed";

	/** By service. */
	private final Map<String, Integer> counts = new HashMap<>();

	private int informed;

	/**
	 * Counts callers.
	 * @param first the number of the first one
	 * @param end the number after the last one
	 * @param called the services that each of them calls
	 */
	Callers(int first, int end, IntFunction<List<String>> called) {
		IntStream.range(first, end)
			.mapToObj(called)
			.flatMap(List::stream)
			.forEach((service) -> this.counts.merge(service, 1, Integer::sum));
	}

	int of(String service) {
		return this.counts.getOrDefault(service, 0);
	}

	/** One more of them knows that an instance came or went. */
	synchronized void informed(String service) {
		this.informed++;
		if (this.informed == of(service)) {
			this.informed = 0;
			ChildProcess.say(CHANGED);
		}
	}

}
