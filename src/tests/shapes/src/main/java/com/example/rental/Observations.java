package com.example.rental;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The distinct results of each callback. */
@RestController
class Observations {

	private final Map<String, Set<String>> results = new ConcurrentSkipListMap<>();

	void readReceipt(String callback) {
		add(callback, Receipt.read());
	}

	void add(String subject, String result) {
		this.results.computeIfAbsent(subject, (key) -> new ConcurrentSkipListSet<>()).add(result);
	}

	@GetMapping("/observations")
	Map<String, Set<String>> results() {
		return this.results;
	}

}
