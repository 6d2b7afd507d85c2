package io.roster.registry.shared.changes;

import java.util.Objects;
import java.util.stream.Stream;

import io.roster.registry.shared.secrets.SecretRule;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ShortValuesTests {

	private static final String LONG = "x".repeat(150);

	@Test
	void valuesThatDifferEarlyKeepTheirBeginnings() {
		assertThat(shown("a" + LONG, "b")).containsExactly("a" + "x".repeat(99) + "…", "b");
		assertThat(ShortValues.of("a", null, "1")).isEqualTo(new ShortValues(null, "1"));
	}

	@Test
	void valuesWithTheSameBeginningShowWhereTheyDiffer() {
		String context = "…" + "x".repeat(30);
		assertThat(shown(LONG + "1", LONG + "2")).containsExactly(context + "1", context + "2");
		assertThat(shown(LONG, LONG + "y".repeat(200))).containsExactly(context, context + "y".repeat(69) + "…");
	}

	@Test
	void anExcerptBeginsWithAWholeCharacter() {
		String common = "🚲".repeat(80) + "x";
		assertThat(shown(common + "1", common + "2")[0]).isEqualTo("…" + "🚲".repeat(15) + "x1");
	}

	@Test
	void aDifferenceAfterAPasswordIsShown() {
		assertThat(shown("db://ann:hunter2@one/" + LONG, "db://ann:hunter2@two/" + LONG)).satisfiesExactly(
				(before) -> assertThat(before).startsWith("…@one/"), (value) -> assertThat(value).startsWith("…@two/"));
	}

	@Test
	void anExcerptHasNoPartOfASecret() {
		String url = "db://host/" + LONG + "?password=" + "s".repeat(50);
		assertThat(shown(url + "1", url + "2")).allSatisfy((text) -> assertThat(text).doesNotContain("ss"));
		assertThat(shown(url + "&a=1", url + "&a=2")).containsExactly("…&a=1", "…&a=2");
		assertThat(ShortValues.of("password", "old", "new")).isEqualTo(new ShortValues("old", "new"));
	}

	/** Returns both values with the best-effort masks. */
	private static String[] shown(String before, String value) {
		ChangeLogEntry entry = ChangeLogEntry.ofProperty("/config/a/url", "a", "url", before, value,
				new Author("ann", null));
		return Stream.of(entry.before(), entry.value())
			.map((text) -> SecretRule.maskTruncated("url", Objects.requireNonNull(text)))
			.toArray(String[]::new);
	}

}
