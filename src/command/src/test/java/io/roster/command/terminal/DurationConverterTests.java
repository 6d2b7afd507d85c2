package io.roster.command.terminal;

import java.time.Duration;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class DurationConverterTests {

	private final DurationConverter converter = new DurationConverter();

	@ParameterizedTest
	@CsvSource({ "0, PT0S", "0s, PT0S", "500ms, PT0.5S", "30s, PT30S", "5m, PT5M", "2h, PT2H", "7d, P7D",
			"' 30S ', PT30S", "PT1M30S, PT90S", "pt1m, PT1M", "1h30m, PT90M", "1h 30m, PT90M", "1m5ms, PT60.005S",
			"+5m, PT5M", "7us, PT0.000007S", "7NS, PT0.000000007S", "00000000000000000000001s, PT1S" })
	void aDurationHasAUnitOrTheIsoForm(String text, Duration expected) {
		assertThat(this.converter.convert(text)).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "30", "s", "soon", "-5s", "PT-5S", "99999999999999999999d", "999999999999999999d",
			"1h30", "1h-30m", "-1h30m", "1.5h", "+" })
	void anyOtherTextIsRejectedWithAnExample(String text) {
		assertThatExceptionOfType(TypeConversionException.class).isThrownBy(() -> this.converter.convert(text))
			.withMessageContainingAll("'" + text + "'", "30s");
	}

}
