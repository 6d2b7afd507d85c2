package io.roster.demo.consumer;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import org.springframework.stereotype.Component;

/**
 * Counters of the successful and failed requests per instance since startup.
 */
@Component
class Tally {

	/**
	 * The maximum number of instance ids per map, which is more than a demo needs.
	 */
	private static final int MAX_NAMES = 1_000;

	private final ConcurrentMap<String, Long> served = new ConcurrentHashMap<>();

	private final ConcurrentMap<String, Long> failed = new ConcurrentHashMap<>();

	void recordSuccess(String instance) {
		increment(this.served, instance);
	}

	void recordFailure(String instance) {
		increment(this.failed, instance);
	}

	/**
	 * Returns a sorted copy of the success counts, including instances that have left.
	 */
	Map<String, Long> served() {
		return new TreeMap<>(this.served);
	}

	/**
	 * Returns a sorted copy of the failure counts, including instances that have left.
	 */
	Map<String, Long> failed() {
		return new TreeMap<>(this.failed);
	}

	private static void increment(ConcurrentMap<String, Long> counts, String instance) {
		String name = (counts.size() < MAX_NAMES || counts.containsKey(instance)) ? instance : "others";
		counts.merge(name, 1L, Long::sum);
	}

}
