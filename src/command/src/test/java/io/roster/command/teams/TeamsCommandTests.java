package io.roster.command.teams;

import io.roster.command.StubServer;
import io.roster.command.terminal.Failure;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class TeamsCommandTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /teams",
				"""
						{'teams':[{'name':'a','znodes':1200,'maxZnodes':100000,'bytes':1234,'maxBytes':100000000,'state':'ACTIVE'},
						{'name':'b','state':'CONFIGURED'}]}""");
	}

	@Test
	void teamsAreATable() {
		assertThat(this.server.run("teams").lines()).containsExactly(
				"TEAM  ZNODES  MAX ZNODES  DATA     MAX DATA  STATE",
				"a     1,200   100,000     1.23 KB  100 MB    ACTIVE",
				"b     -       -           -        -         CONFIGURED");
	}

	@ParameterizedTest
	@CsvSource({ "7B, 7", "500kb, 500000", "100 MB, 100000000", "5GB, 5000000000" })
	void sizesAreDecimal(String size, long bytes) throws Exception {
		this.server.answer("POST /teams", 201, "{'name':'c'}");
		assertThat(this.server.run("teams", "add", "c", "--max-data", size, "--json").json()).containsKey("name");
		assertThat(this.server.lastRequest().json().getLong("maxBytes")).isEqualTo(bytes);
	}

	@Test
	void aRemovalNamesTheIdOfTheTeamThatWasShownAndUsesNoForce() {
		this.server.answer("GET /teams", "{'teams':[{'name':'a','id':'2a','state':'ADDED'}]}");
		this.server.answer("DELETE /teams/a?force=false&id=2a", 204, "");
		assertThat(this.server.run("teams", "remove", "a", "--yes").lines()).containsExactly("Removed the team a.");
	}

	@Test
	void oldPasswordsAreRemovedOnlyByFinish() {
		this.server.run("teams", "passwords", "a", "--force").assertFailed(Failure.USAGE, "--force needs --finish");
		this.server.answer("DELETE /teams/a/passwords/old?force=false", 204, "");
		assertThat(this.server.run("teams", "passwords", "a", "--finish").lines())
			.containsExactly("Removed the old passwords of the team a.");
	}

	@ParameterizedTest
	@CsvSource({ "b, roster.zookeeper.teams", "c, there is no team c" })
	void aConfiguredOrUnknownTeamIsNotRemoved(String team, String message) {
		this.server.run("teams", "remove", team, "--yes").assertFailed(1, message);
		assertThat(this.server.calls()).containsExactly("GET /teams");
	}

}
