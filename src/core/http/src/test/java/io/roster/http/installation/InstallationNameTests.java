package io.roster.http.installation;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class InstallationNameTests {

	@ParameterizedTest
	@ValueSource(strings = { "two words", "-prod", "a\nb", "<b>", "生产", "a1234567890123456789012345678901234567890" })
	void anInvalidNameIsRejected(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> nameFrom(Map.of("ROSTER_INSTALLATION_NAME", name)))
			.withMessageContaining("roster.installation.name is '" + name + "'");
	}

	@Test
	void anEmptyNameIsNone() {
		assertThat(nameFrom(Map.of("ROSTER_INSTALLATION_NAME", ""))).isEmpty();
	}

	@Test
	void theVariableOfTheCommandDoesNotNameAServer() {
		assertThat(nameFrom(Map.of("ROSTER_INSTALLATION", "prod"))).isEmpty();
		assertThat(nameFrom(Map.of("ROSTER_INSTALLATION", "prod", "ROSTER_INSTALLATION_NAME", "staging")))
			.isEqualTo("staging");
	}

	private static String nameFrom(Map<String, Object> variables) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("variables", variables));
		return InstallationAutoConfiguration.readName(environment);
	}

}
