package io.roster.registry.console;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class ManualPropertiesTests {

	@ParameterizedTest
	@CsvSource({ ",''", "'',''", "http://docs:8080,http://docs:8080", "' https://docs/a/b/ ',https://docs/a/b" })
	void acceptsTheAddressOfAFolder(String configured, String expected) {
		assertThat(new ManualProperties(configured).manual()).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "docs/roster", "file:///docs", "https://", "https://docs/a?b", "https://docs/a#b",
			"https://ann:word@docs" })
	void refusesOtherAddresses(String configured) {
		assertThatIllegalArgumentException().isThrownBy(() -> new ManualProperties(configured))
			.withMessageContaining("roster.console.manual");
	}

}
