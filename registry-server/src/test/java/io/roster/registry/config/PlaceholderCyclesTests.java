package io.roster.registry.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PlaceholderCyclesTests {

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			a=${a:1}                             ; a
			a=\\${a} b=${a}${a}${none}           ; ''
			a=${b} b=${c} c=${b}                 ; bc
			a=${b}${d} b=${a} d=${b}             ; abd
			a=${b}${c} b=${d} c=${d} d=1         ; ''
			a=${b} b=${a}${c} c=${d} d=${d}      ; abd
			a=${b}${c} b=${b} c=${b}             ; b
			""")
	void onlyTheMembersOfACycleLeadBack(String properties, String expected) {
		Map<String, String> values = new HashMap<>();
		for (String property : properties.split(" ")) {
			values.put(property.substring(0, 1), property.substring(2));
		}
		for (String first : values.keySet()) {
			PlaceholderCycles cycles = new PlaceholderCycles((name) -> values.getOrDefault(name, ""));
			cycles.leadsBackTo(first);
			List<String> found = values.keySet().stream().sorted().filter(cycles::leadsBackTo).toList();
			assertThat(String.join("", found)).isEqualTo(expected);
		}
	}

	@Test
	void eachValueOfAChainIsReadOnce() {
		int length = 20_000;
		AtomicInteger reads = new AtomicInteger();
		PlaceholderCycles cycles = new PlaceholderCycles((name) -> {
			reads.incrementAndGet();
			int next = Integer.parseInt(name) + 1;
			return (next < length) ? "${" + next + "}" : "end";
		});
		assertThat(IntStream.range(0, length).mapToObj(Integer::toString).filter(cycles::leadsBackTo)).isEmpty();
		assertThat(reads).hasValue(length);
	}

}
