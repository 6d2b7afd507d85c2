package io.roster.coordination;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class ReadableNamesTests {

	@ParameterizedTest
	@ValueSource(strings = { "a", "invoice 42", "caf\u00e9", "\u05e9\u05dc\u05d5\u05dd", "\u4e2d\u6587", "\ud55c\uae00",
			"\u0e01\u0e33", "a-b_c.d~e", "" })
	void aNameOfAnyScriptIsReadable(String name) {
		assertThatNoException().isThrownBy(() -> ReadableNames.check("the name", name));
	}

	@ParameterizedTest
	@CsvSource(ignoreLeadingAndTrailingWhitespace = false,
			value = { "a\u200bb,ZERO WIDTH SPACE", "a\u202eb,RIGHT-TO-LEFT OVERRIDE", "a\u00adb,SOFT HYPHEN",
					"a\u00a0b,NO-BREAK SPACE", "a\ufeff,ZERO WIDTH NO-BREAK SPACE", "a\u3164,HANGUL FILLER",
					"a\ufe0f,VARIATION SELECTOR-16", " a,SPACE", "a ,SPACE", "a\u0007,BEL",
					"cafe\u0301,LATIN SMALL LETTER E WITH ACUTE", "\u212b,ANGSTROM SIGN" })
	void aConfusableNameIsRejectedWithTheOffendingCharacter(String name, String character) {
		assertThatIllegalArgumentException().isThrownBy(() -> ReadableNames.check("the name", name))
			.withMessageStartingWith("the name must ")
			.withMessageContaining(character);
	}

}
