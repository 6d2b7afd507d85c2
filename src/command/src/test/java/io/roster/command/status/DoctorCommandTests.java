package io.roster.command.status;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The checks of the quorum, and the section on access. */
class DoctorCommandTests {

	private static final String NONE = "{'findings':[]}";

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /caller", "{'credentials':true,'principal':'ann','role':'operator'}");
		this.server.answer("GET /ensemble", "{'quorum':true,'members':[],'findings':[]}");
		this.server.answer("GET /lock-service/locks", "{'locks':[]}");
	}

	@Test
	void openAccessIsReportedWithoutChangingTheExitCode() throws Exception {
		this.server.answer("GET /access", NONE);
		Run closed = this.server.run("doctor");
		assertThat(closed.lines()).endsWith("Access",
				"ok  The server finds nothing open. A separate lock-service warns only in its log.");
		this.server.answer("GET /access", """
				{'findings':[{'code':'root-open','severity':'warning','detail':'/ is open.','action':'Close it.'},
				{'code':'http-plain','severity':'note','detail':'No TLS.','action':'Encrypt.'}]}""");

		Run open = this.server.run("doctor");
		assertThat(open.lines()).endsWith("Access", "OPEN / is open.", "    Close it.", "note No TLS.", "    Encrypt.");
		assertThat(open.code()).isEqualTo(closed.code());
		assertThat(JsonParser.array().from(this.server.run("doctor", "--json").out())).map(JsonObject.class::cast)
			.filteredOn((check) -> check.has("access"))
			.map((check) -> check.getString("access") + " " + check.getBoolean("ok"))
			.containsExactly("root-open false", "http-plain true");
	}

	@Test
	void aMissingChrootIsNotBlamedOnTheLockService() {
		this.server.answer("GET /config", "{}");
		this.server.answer("GET /lock-service/locks", "{'locks':[],'stale':true}");
		this.server.answer("GET /ensemble", """
				{'quorum':true,'members':[],
				'findings':[{'code':'chroot-missing','severity':'critical','detail':'No chroot.'}]}""");
		Run run = this.server.run("doctor");
		assertThat(run.out()).contains("BAD No chroot.").doesNotContain("lock service");
		assertThat(run.code()).isEqualTo(1);
	}

	@Test
	void findingsShowCauseAndRemedyAndAnUnknownQuorumIsNotReported() {
		this.server.answer("GET /config", 503, "{}");
		this.server.answer("GET /ensemble",
				"""
						{'quorum':null,'members':[],'findings':[{'severity':'critical','detail':'The cause.','action':'The remedy.'},
						{'severity':'notice','detail':'A detour.','action':'Open it.'}]}""");
		Run run = this.server.run("doctor");
		assertThat(run.out().lines()).containsSequence("BAD The cause.", "    The remedy.", "note A detour.",
				"    Open it.");
		assertThat(run.out()).doesNotContain("quorum");
		assertThat(run.code()).isEqualTo(1);
	}

	@ParameterizedTest
	@CsvSource({ "401, make a key, log of the server", "403, make a key, log of the server", "400, --url, make a key",
			"404, --url, make a key", "429, log of the server, make a key", "500, log of the server, make a key" })
	void aKeyIsAdvisedOnlyIfTheServerRefusesTheCredentials(int status, String right, String wrong) {
		this.server.answer("GET /config", "{}");
		this.server.answer("GET /ensemble", status, "{}");
		Run run = this.server.run("doctor");
		assertThat(run.out()).contains(right).doesNotContain(wrong);
		assertThat(run.code()).isEqualTo(1);
	}

	@ParameterizedTest
	@CsvSource({ "403, key of an operator", "500, log of the server" })
	void accessIsReportedAsUncheckedAfterAnErrorResponse(int status, String advice) {
		this.server.answer("GET /access", status, "{}");
		assertThat(this.server.run("doctor").out()).contains("note Access was not checked.", advice)
			.doesNotContain("nothing open");
	}

}
