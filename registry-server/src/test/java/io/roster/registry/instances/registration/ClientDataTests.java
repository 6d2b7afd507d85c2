package io.roster.registry.instances.registration;

import java.time.Instant;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static io.roster.registry.instances.registration.StoredClients.checked;
import static org.assertj.core.api.Assertions.assertThat;

class ClientDataTests {

	private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

	@Test
	void aCheckWithoutAResultGetsNoTime() {
		ClientData pending = checked("null", "", 0);
		assertThat(pending.withFailureTimes(pending, NOW).failedAt()).isEmpty();
	}

	@Test
	void aFailureKeepsItsFirstTime() {
		ClientData first = checked("null", "", 1).withFailureTimes(checked("null", "", 0), NOW);
		ClientData later = checked("null", "", 2).withFailureTimes(first, NOW.plusSeconds(9));
		assertThat(later.failedAt()).isEqualTo(Map.of("c", NOW.toEpochMilli()));
	}

	@Test
	void aFailureThatWasStoredWithoutATimeGetsNone() {
		ClientData later = checked("null", "", 2).withFailureTimes(checked("null", "", 1), NOW);
		assertThat(later.failedAt()).isEmpty();
	}

}
