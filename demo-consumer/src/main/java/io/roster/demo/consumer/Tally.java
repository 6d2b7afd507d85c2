package io.roster.demo.consumer;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

import org.springframework.stereotype.Component;

/** How many requests each instance has served and failed since the start. */
@Component
class Tally {

	/** More than a demo has: beyond it, new names are counted together. */
	private static final int MAX_NAMES = 1_000;

	private final ConcurrentMap<String, LongAdder> served = new ConcurrentHashMap<>();

	private final ConcurrentMap<String, LongAdder> failed = new ConcurrentHashMap<>();

	void served(String instance) {
		count(this.served, instance);
	}

	void failed(String instance) {
		count(this.failed, instance);
	}

	/** Served requests by instance, those that have left included. */
	Map<String, Long> served() {
		return sums(this.served);
	}

	/** Failed requests by instance, those that have left included. */
	Map<String, Long> failed() {
		return sums(this.failed);
	}

	private static void count(ConcurrentMap<String, LongAdder> counts, String instance) {
		String name = (counts.size() < MAX_NAMES) ? instance : "others";
		counts.computeIfAbsent(name, (key) -> new LongAdder()).increment();
	}

	private static Map<String, Long> sums(Map<String, LongAdder> counts) {
		Map<String, Long> sums = new TreeMap<>();
		counts.forEach((instance, count) -> sums.put(instance, count.sum()));
		return sums;
	}

}
