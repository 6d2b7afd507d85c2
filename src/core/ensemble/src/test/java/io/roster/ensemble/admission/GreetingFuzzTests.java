package io.roster.ensemble.admission;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any line is either no greeting, or a greeting that can be written and read again. */
class GreetingFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "roster-member 2 WAITS NONE 0", "roster-member 255 LEADS ENSEMBLE 1798507200000 later words",
					"roster-member 1 RUNS SINGLE 99999999999999999999", "roster-member 1 SLEEPS NEW -1")
			.map((line) -> line.getBytes(StandardCharsets.US_ASCII));
	}

	@MethodSource("seeds")
	@FuzzTest
	void aGreetingSurvivesARoundTrip(byte[] line) {
		Greeting.parse(new String(line, StandardCharsets.US_ASCII))
			.ifPresent((greeting) -> assertThat(Greeting.parse(greeting.toLine())).contains(greeting));
	}

}
