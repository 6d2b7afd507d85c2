package io.roster.registry.compat.consul;

import java.time.Duration;

import io.roster.http.problem.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class GoDurationTests {

	@ParameterizedTest
	@CsvSource({ "2s, PT2S", "600000ms, PT10M", "1m0s, PT1M", "1h30m, PT1H30M", "1.5h, PT1H30M", "10000000000, PT10S",
			"0, PT0S", "250µs, PT0.00025S", "999999999999h, PT876000H" })
	void durationsAreThoseOfGo(String text, Duration expected) {
		assertThat(GoDuration.parse("wait", text)).isEqualTo(expected);
	}

	@Test
	void anyNumberOfPartsIsRead() {
		assertThat(GoDuration.parse("TTL", "1s".repeat(100_000))).isEqualTo(Duration.ofSeconds(100_000));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "s", "1 s", "-1s", "PT1S", "1d", "1s1", "1s 1s", "99999999999999999999s" })
	void invalidDurationsAreRejected(String text) {
		assertThatThrownBy(() -> GoDuration.parse("wait", text)).isInstanceOf(InvalidRequestException.class);
	}

}
