package io.roster.fencing;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FencingTokensTests {

	@Test
	void readsTokensAsText() {
		assertThat(FencingTokens.parse("4294967311")).isEqualTo(4_294_967_311L);
		assertThat(FencingTokens.parse("9223372036854775807")).isEqualTo(Long.MAX_VALUE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "-1", "+1", " 1", "1e3", "9223372036854775808", "\u0661" })
	void refusesTextThatIsNoToken(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> FencingTokens.parse(text)).withMessageContaining(text);
	}

}
