package io.roster.command;

import java.time.Duration;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class DurationConverterTest {

	private final DurationConverter converter = new DurationConverter();

	@ParameterizedTest
	@CsvSource({ "0, PT0S", "0s, PT0S", "500ms, PT0.5S", "30s, PT30S", "5m, PT5M", "2h, PT2H", "7d, P7D",
			"' 30S ', PT30S", "PT1M30S, PT90S" })
	void aDurationHasAUnitOrTheIsoForm(String text, Duration expected) {
		assertThat(this.converter.convert(text)).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "30", "s", "soon", "-5s", "PT-5S", "99999999999999999999d" })
	void anyOtherTextIsRejectedWithAnExample(String text) {
		assertThatExceptionOfType(TypeConversionException.class).isThrownBy(() -> this.converter.convert(text))
			.withMessageContainingAll("'" + text + "'", "30s");
	}

}
