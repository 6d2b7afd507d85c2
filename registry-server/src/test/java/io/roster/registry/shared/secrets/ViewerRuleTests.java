package io.roster.registry.shared.secrets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

class ViewerRuleTests {

	@ParameterizedTest
	@ValueSource(strings = { "", "true", "OFF", "-1", "2.50", "30s", "500ms", "PT1H30M", "P2D", "10MB", "DEBUG",
			"${DB_URL}", "${a.b-c[0]}" })
	void showsAValueThatCannotBeASecret(String value) {
		assertThat(ViewerRule.mask("a", value)).isEqualTo(value);
	}

	@ParameterizedTest
	@ValueSource(strings = { "sesame", "P", "1 2", "true\nsesame", "${A:sesame}", "${A}sesame", "…30s", "12e45",
			"12345678901234567890", "{cipher}abc", "file:sesame" })
	void hidesAnyOtherValue(String value) {
		assertThat(ViewerRule.mask("a", value)).isEqualTo(SecretRule.MASK);
	}

	@Test
	void hidesANumberWithASecretKey() {
		assertThat(ViewerRule.mask("card.password", "1234")).isEqualTo(SecretRule.MASK);
	}

	@Test
	void thePropertyLeavesTheBestEffortMasks() {
		MockHttpServletRequest request = new MockHttpServletRequest();
		new MaskingAdvice(new ViewerProperties(true)).preHandle(request, new MockHttpServletResponse(), this);
		assertThat(SecretAccess.of(request).mask("shop", "url", "amqp://ann:sesame@mq"))
			.isEqualTo("amqp://ann:******@mq");
	}

}
