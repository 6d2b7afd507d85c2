package io.roster.command.status;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import io.roster.command.Run;
import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The exit codes that monitoring reads. */
class StatusCommandTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@RegisterExtension
	final StubServer other = new StubServer();

	@BeforeEach
	void prepare() {
		list("");
		this.server.answer("GET /ensemble", """
				{'quorum':true,'findings':[],
				'members':[{'address':'zk1','role':'leader','voter':true,'answers':true,'state':'serving'}]}""");
	}

	@Test
	void aHealthyInstallationExitsWith0() {
		assertThat(this.server.run("status").lines()).containsExactly("ZooKeeper  1 of 1 members answer, zk1 leads",
				"Services   1 service, 2 instances, 2 up", "Locks      1 held, 3 waiting", "All is well.");
	}

	@ParameterizedTest
	@CsvSource({ "CRITICAL, 2, CRITICAL", "WARNING, 1, WARNING", "PLANNED, 1, WARNING" })
	void theLevelOfAnyKindGivesTheExitCode(String level, int code, String jsonLevel) throws Exception {
		list("{'kind':'of-a-later-release','level':'%s','text':'A\\u001b.','detail':'B.'}".formatted(level));
		Run text = this.server.run("status");
		assertThat(text.out().lines()).endsWith("! A\\u001b.", "  B.");
		assertThat(text.code()).isEqualTo(code);
		JsonObject json = JsonParser.object().from(this.server.run("status", "--json").out());
		assertThat(json).containsOnlyKeys("zookeeper", "services", "locks", "quorum", "members", "claims", "findings",
				"notices");
		assertThat(json.getArray("findings").getObject(0)).containsEntry("level", jsonLevel)
			.containsEntry("text", "A\u001b. B.");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			down     | 8 | 8  | 'plural':'are down'                     | ! s7
			degraded | 6 | 6  | 'plural':'fail'                         | ! s5
			degraded | 8 | 8  | 'plural':'fail','command':'roster list' | ! 3 more fail. See: roster list
			refused  | 8 | 40 | 'plural':'are refused'                  | ! 35 more are refused. See the console
			ensemble | 7 | 7  | 'subject':''                            | ! s6
			""")
	void theEndOfALongSeriesIsCounted(String kind, int listed, int total, String fields, String lastLine) {
		list(IntStream.range(0, listed)
			.mapToObj((i) -> "{'kind':'%s','level':'NOTICE','text':'s%d','arguments':{'total':%d},%s}".formatted(kind,
					i, total, fields))
			.collect(Collectors.joining(",")));
		assertThat(this.server.run("status").lines()).endsWith(lastLine);
	}

	@Test
	void aTaskShowsItsLastResultAndOnlyATaskWithoutRunsItsClaim() throws Exception {
		String time = Terminal.formatTime("2020-01-15T04:00:00Z");
		this.server.answer("GET /findings", "{'findings':[],'summary':{'Tasks':'3 scheduled tasks'}}");
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'task:A.ok:0123abcd','task':{'name':'A.ok','due':'2020-01-15T04:00:00Z'}},
				{'name':'task:C.old:0123abcd','task':{'name':'C.old','due':'2020-01-15T04:00:00Z'}}]}""");
		this.server.answer("GET /lock-service/tasks", """
				{'tasks':[{'name':'A.ok','lastRun':{'id':'1','result':'SUCCEEDED','start':'2020-01-15T04:00:00Z'}},
				{'name':'B.hangs','application':'shop','runningSince':'2020-01-15T04:00:00Z',
				'lastRun':{'id':'2','result':'RUNNING','start':'2020-01-15T04:00:00Z'}}]}""");
		assertThat(this.server.run("status").lines()).map(String::strip)
			.containsSequence("B.hangs of shop: running since " + time, "A.ok: succeeded " + time,
					"C.old: last due " + time, "All is well.");
		assertThat(this.server.run("status", "--json").json().getArray("claims")).hasSize(2);

		this.server.answer("GET /lock-service/tasks", 404, "{'type':'urn:roster:problem:not-found'}");
		assertThat(this.server.run("status").lines()).map(String::strip).contains("A.ok: last due " + time);
	}

	@Test
	void aTaskWithASharedAndAnOwnClaimIsOneTask() {
		String time = Terminal.formatTime("2020-01-15T04:00:00Z");
		this.server.answer("GET /findings", "{'findings':[],'summary':{'Tasks':'1 scheduled task'}}");
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'task:A.ok:0123abcd','task':{'name':'A.ok','due':'2020-01-15T04:00:00Z'}},
				{'name':'task:shop:A.ok:4567abcd','task':{'name':'shop:A.ok','due':'2020-01-15T04:00:00Z'}}]}""");
		this.server.answer("GET /lock-service/tasks", """
				{'tasks':[{'name':'A.ok','application':'shop',
				'lastRun':{'id':'1','result':'SUCCEEDED','start':'2020-01-15T04:00:00Z'}}]}""");
		assertThat(this.server.run("status").lines()).map(String::strip)
			.containsSequence("A.ok of shop: succeeded " + time, "All is well.");
	}

	@Test
	void claimsThatALongListOmitsAreCounted() {
		this.server.answer("GET /findings", "{'findings':[],'summary':{'Tasks':'900 scheduled tasks'}}");
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'task:A.ok:0123abcd','task':{'name':'A.ok','due':'2020-01-15T04:00:00Z'}}],
				'all':{'tasks':900}}""");
		this.server.answer("GET /lock-service/tasks", "{'tasks':[]}");
		assertThat(this.server.run("status").lines()).map(String::strip).contains("899 not shown. See: roster locks");
	}

	@Test
	void observersAreCountedIfNoVoterIsKnown() {
		this.server.answer("GET /ensemble",
				"{'quorum':true,'members':[{'address':'zk4','role':'observer','voter':false,'answers':true,'state':'serving'}],'findings':[]}");
		assertThat(this.server.run("status").lines())
			.contains("ZooKeeper  voting members unknown, 1 of 1 observers answer");
	}

	@Test
	void aServerThatHasNeverReachedZooKeeperListsEveryMember() throws Exception {
		this.server.answer("GET /findings",
				"{'stale':true,'loaded':false,'findings':[{'kind':'unloaded','level':'CRITICAL','text':'No data.'}]}");
		this.server.answer("GET /ensemble",
				"""
						{'quorum':null,'members':[{'address':'zk1','role':'unreachable','voter':true,'answers':true,'state':'waiting'},
						{'address':'zk2','role':'unreachable','voter':true,'answers':false,'state':'down'},
						{'address':'zk10','role':'unreachable','voter':true,'answers':false,'state':'unknown'}],'findings':[]}""");
		Run run = this.server.run("status");
		assertThat(run.out().lines()).containsExactly("ZooKeeper  1 of 3 members answer (1 not serving), 1 unknown",
				"           zk1   waiting", "           zk2   down", "           zk10  unknown", "! No data.");
		assertThat(run.code()).isEqualTo(2);
		JsonObject json = JsonParser.object().from(this.server.run("status", "--json").out());
		assertThat(json).containsEntry("quorum", null);
		assertThat(json.getArray("members")).hasSize(3);
	}

	@Test
	void aServerThatHasReadAllPartsAnswersForOneThatHasNot() {
		this.other.answer("GET /findings",
				"{'incomplete':true,'findings':[{'kind':'locks-gone','level':'CRITICAL','text':'Gone.'}]}");
		this.other.answer("GET /ensemble", "{'quorum':true,'members':[],'findings':[]}");
		assertThat(Run.of("status", "--url", this.other.url() + "," + this.server.url()).lines())
			.endsWith("All is well.");
		this.server.hangUp();
		assertThat(Run.of("status", "--url", this.other.url() + "," + this.server.url()).code()).isEqualTo(2);
	}

	@Test
	void aServerThatIsCutOffIsNamedIfAnotherOneAnswers() {
		this.other.answer("GET /findings", "{'findings':[],'stale':true}");
		Run run = Run.of("status", "--url", this.other.url() + "," + this.server.url());
		assertThat(run.out()).contains("2 up", "! " + this.other.url());
		assertThat(run.code()).isEqualTo(1);
	}

	@Test
	void aServerWithoutTheListExitsWith2() {
		this.server.answer("GET /findings", 404, "{'type':'urn:roster:problem:not-found'}");
		this.server.run("status").assertFailed(2, "not older than this command");
	}

	@Test
	void noAnswerExitsWith2() {
		this.server.hangUp();
		this.server.run("status").assertFailed(2, "does not answer");
	}

	@ParameterizedTest
	@CsvSource({ "401", "403", "404" })
	void aRefusalExitsWith2(int status) {
		this.server.answer("GET /findings", status, "{'detail':'a\\u001bc'}");
		this.server.run("status").assertFailed(2, "a\\u001bc");
	}

	@Test
	void aFailureOfALaterCallExitsWith2() {
		this.server.hangUp("GET /ensemble");
		this.server.run("status").assertFailed(2, "does not answer");
	}

	private void list(String findings) {
		this.server.answer("GET /findings", """
				{'findings':[%s],
				'summary':{'Services':'1 service, 2 instances, 2 up','Locks':'1 held, 3 waiting'}}"""
			.formatted(findings));
	}

}
