package io.roster.registry.shared.changes;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ChangeTests {

	@Test
	void aValueIsShortenedBetweenCharacters() {
		String ninetyNine = "x".repeat(99);
		assertThat(Change.shortened(ninetyNine + "x")).isEqualTo(ninetyNine + "x");
		assertThat(Change.shortened(ninetyNine + "xx")).isEqualTo(ninetyNine + "x…");
		assertThat(Change.shortened(ninetyNine + "🚲🚲")).isEqualTo(ninetyNine + "…");
		assertThat(Change.shortened("x".repeat(98) + "🚲🚲")).isEqualTo("x".repeat(98) + "🚲…");
		assertThat(Change.shortened(null)).isNull();
	}

}
