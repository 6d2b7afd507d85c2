package io.roster.locks.api;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.locks.InvalidLockRequestException;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any text is a duration, or is refused with the field that is wrong. */
class DurationTextFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream
			.of("", "30s", "1500ms", "PT30S", "P1DT2H", "30", "-1s", "+5m", "999999999999999999d",
					"PT9223372036854775807S", "1S", "1h30m", "1h 30", "0", "\u0663s")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isADurationOrRefused(byte[] data) {
		String text = new String(data, StandardCharsets.UTF_8);
		try {
			Duration read = RequestText.parseDuration("ttl", text, Duration.ZERO);
			assertThat(RequestText.parseDuration("ttl", read.toString(), Duration.ZERO)).isEqualTo(read);
		}
		catch (InvalidLockRequestException ex) {
			assertThat(ex.getMessage()).contains("ttl is a duration");
		}
	}

}
