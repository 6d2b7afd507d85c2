package io.roster.command.services;

import io.roster.command.StubServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What people type for a share, and what they see of lanes. */
class LanesCommandTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@Test
	void lanesAreListedWithTheirInstances() {
		this.server.answer("GET /lanes",
				"""
						{'lanes':[{'name':'anna','percent':0,'instances':[{'name':'bikes@anna','address':'10.0.0.7','port':80,'status':'UP'}]},
						{'name':'canary','percent':50,'instances':[]}]}""");
		assertThat(this.server.run("lanes").out()).containsPattern("anna +0% +bikes@anna +10.0.0.7:80 +UP")
			.containsPattern("canary +50% +-");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "5%|5.0", "0,5 %|0.5", "0|0.0", "100%|100.0" })
	void aShareIsSent(String typed, String sent) {
		this.server.answer("PUT /lanes/canary/share", "{'name':'canary','percent':5,'instances':[]}");
		assertThat(this.server.run("lanes", "share", "canary", typed).out())
			.contains("5% of the requests enter the lane canary. No instance is up");
		assertThat(this.server.lastRequest().body()).contains("\"percent\":" + sent);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.05", "5", "half", "0.001%" })
	void anInvalidPercentageIsRejectedWithoutARequest(String typed) {
		this.server.run("lanes", "share", "canary", typed).assertFailed(64, "such as 5%");
		assertThat(this.server.calls()).isEmpty();
	}

}
