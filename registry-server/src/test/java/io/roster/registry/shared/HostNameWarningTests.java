package io.roster.registry.shared;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class HostNameWarningTests {

	@Test
	void anUnderscoreInTheHostIsReportedWithoutThePassword() {
		assertThat(HostNameWarning.describe("peer", "http://ann:hidden-word@shop_roster:8760/eureka").orElseThrow())
			.contains("peer will fail: the host name shop_roster has an underscore")
			.doesNotContain("hidden-word");
	}

	@Test
	void anUnderscoreElsewhereIsAccepted() {
		assertThat(HostNameWarning.describe("peer", "http://a_b:c_d@roster:8760/e_f")).isEmpty();
	}

}
