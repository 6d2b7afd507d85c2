package io.roster.registry.console.locks;

import java.util.Set;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.PartReport;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class LockFindingSourceTests {

	@Test
	void longWaitsAreListedByHolderWithoutStandbysAndDeadlocks() {
		PartReport report = new PartReport();
		LockFindingSource.addLongWaits(report, JsonMapper.shared().readTree("""
				{"locks":[{"name":"short","holder":"carl","waitingMs":59000},
				{"name":"leader","holder":"dora","waitingMs":3600000,"onlyStandbys":true},
				{"name":"stuck","holder":"emil","waitingMs":3600000},
				{"name":"orders%2F7","holder":"anna","waitingMs":61000},
				{"name":"stock","holder":"ben","waitingMs":180000},
				{"name":"prices","holder":"ben","waitingMs":540000}]}"""), Set.of("stuck"));
		assertThat(report.findings()).map(Finding::text)
			.containsExactly("ben holds 2 locks that others wait for, the longest for 9m.",
					"anna holds the lock orders/7. Others have waited for it for 1m 1s.");
	}

}
