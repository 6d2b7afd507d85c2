package io.roster.registry.instances.findings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.HistoryEvent.Cause;
import io.roster.registry.instances.history.HistoryEvent.Change;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FlappingTests {

	@ParameterizedTest
	@CsvSource({ "3, EXPIRED, 30, 1", "2, EXPIRED, 30, 0", "5, CLOSED, 30, 0", "3, EXPIRED, 200, 0" })
	void anInstanceComesAndGoesAfterThreeLossesUntilItHasStayed(int departures, Cause cause, int stayedSeconds,
			int findings) {
		List<HistoryEvent> events = new ArrayList<>();
		Instant at = Instant.EPOCH;
		for (int i = 0; i < departures; i++) {
			at = at.plusSeconds(30);
			events.add(event(at, Change.LEFT, cause));
			events.add(event(at, Change.JOINED, Cause.REGISTERED));
		}
		assertThat(new Flapping(events).find(at.plusSeconds(stayedSeconds))).hasSize(findings)
			.allSatisfy((finding) -> assertThat(finding.text()).isEqualTo(
					"bikes [::1]:80 comes and goes: it left 3 times since 1970-01-01T00:00:30Z (session ended)."));
	}

	private static HistoryEvent event(Instant at, Change change, Cause cause) {
		return new HistoryEvent("1", at, "bikes", "a", "/servers/a", change, cause, null, "::1", 80, null, false);
	}

}
