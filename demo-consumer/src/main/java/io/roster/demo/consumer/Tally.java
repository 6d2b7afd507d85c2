package io.roster.demo.consumer;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import org.springframework.stereotype.Component;

/** How many requests each instance has served and failed since the start. */
@Component
class Tally {

	/** More than a demo has: beyond it, new names are counted together. */
	private static final int MAX_NAMES = 1_000;

	private final ConcurrentMap<String, Long> served = new ConcurrentHashMap<>();

	private final ConcurrentMap<String, Long> failed = new ConcurrentHashMap<>();

	void served(String instance) {
		count(this.served, instance);
	}

	void failed(String instance) {
		count(this.failed, instance);
	}

	/** Served requests by instance, those that have left included. */
	Map<String, Long> served() {
		return new TreeMap<>(this.served);
	}

	/** Failed requests by instance, those that have left included. */
	Map<String, Long> failed() {
		return new TreeMap<>(this.failed);
	}

	private static void count(ConcurrentMap<String, Long> counts, String instance) {
		String name = (counts.size() < MAX_NAMES) ? instance : "others";
		counts.merge(name, 1L, Long::sum);
	}

}
