package io.roster.registry.shared.changes;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ChangeTests {

	@Test
	void aValueIsShortenedBetweenCharacters() {
		String ninetyNine = "x".repeat(99);
		assertThat(ChangeLogEntry.truncate(ninetyNine + "x")).isEqualTo(ninetyNine + "x");
		assertThat(ChangeLogEntry.truncate(ninetyNine + "xx")).isEqualTo(ninetyNine + "x…");
		assertThat(ChangeLogEntry.truncate(ninetyNine + "🚲🚲")).isEqualTo(ninetyNine + "…");
		assertThat(ChangeLogEntry.truncate("x".repeat(98) + "🚲🚲")).isEqualTo("x".repeat(98) + "🚲…");
		assertThat(ChangeLogEntry.truncate(null)).isNull();
	}

}
