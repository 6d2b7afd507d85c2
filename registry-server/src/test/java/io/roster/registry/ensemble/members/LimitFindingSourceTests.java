package io.roster.registry.ensemble.members;

import java.util.List;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.PartReport;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LimitFindingSourceTests {

	@Test
	void allUnreadNamesAreOneNotice() {
		PartReport report = new PartReport();
		LimitFindingSource.addUnknown(report, List.of("connections from one address (a member does not answer 'conf')",
				"the names in /servers (not read)", "the names in /services (not read)"));
		assertThat(report.findings()).map(Finding::text)
			.containsExactly("Whether a limit is near is unknown: the names in /servers (not read), "
					+ "the names in /services (not read).");
	}

}
