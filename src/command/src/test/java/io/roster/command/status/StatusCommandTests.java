package io.roster.command.status;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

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

/** The exit codes that monitoring reads. */
class StatusCommandTests {

	@RegisterExtension
	final StubServer server = new StubServer();

	@RegisterExtension
	final StubServer other = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /services", "{'services':[{'name':'bikesvc','instances':2,'up':2}]}");
		this.server.answer("GET /ensemble", """
				{'quorum':true,'findings':[],
				'members':[{'address':'zk1','role':'leader','voter':true,'answers':true,'state':'serving'}]}""");
		this.server.answer("GET /service-findings", "{'findings':[]}");
		this.server.answer("GET /calls", "{'calls':[]}");
		this.server.answer("GET /events?limit=1000&after=0", "{'events':[]}");
		this.server.answer("GET /lock-service/locks", "{'locks':[{'name':'a','holders':1,'waiters':3}]}");
		this.server.answer("GET /lock-service/deadlocks", "{'deadlocks':[]}");
		this.server.answer("GET /config", "{'applications':[],'missed':{},'refused':{}}");
		this.server.answer("GET /ensemble/limits", "{'near':[],'unknown':[]}");
	}

	@ParameterizedTest
	@CsvSource({ "200, connections", "500, broken" })
	void aLimitThatIsNotKnownIsNamed(int status, String text) {
		this.server.answer("GET /ensemble/limits", status, "{'near':[],'unknown':['connections'],'detail':'broken'}");
		assertThat(this.server.run("status").lines())
			.anyMatch((line) -> line.startsWith("Limits     unknown: ") && line.contains(text));
	}

	@Test
	void observersAreCountedIfNoVoterIsKnown() {
		this.server.answer("GET /ensemble",
				"{'quorum':true,'members':[{'address':'zk4','role':'observer','voter':false,'answers':true,'state':'serving'}],'findings':[]}");
		assertThat(this.server.run("status").lines())
			.contains("ZooKeeper  voting members unknown, 1 of 1 observers answer");
	}

	@Test
	void drainedServicesBeyondTheListedOnesAreCounted() {
		this.server.answer("GET /services", "{'services':%s}"
			.formatted(IntStream.range(0, 13).mapToObj("{'name':'s%d','instances':2,'up':1}"::formatted).toList()));
		IntStream.range(0, 13).forEach((i) -> this.server.answer("GET /services/s" + i, """
				{'instances':[{'id':'a','address':'vm','port':80,'status':'DRAINING',
				'statusSetting':{'by':'ann','at':'2026-01-01T12:00:00Z'}}]}"""));
		assertThat(this.server.run("status").out()).contains("s4 vm:80 is DRAINING", "8 more services are not up");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					1 | 2 of 3 instances fail their health check (status 503). | 'WARNING','up':1,'down':2,'reason':{'cause':'CHECK_FAILED','instances':2,'detail':'status 503'}
					0 | 1 of 10 instances has died (session ended). | 'NOTICE','up':9,'died':1,'reason':{'cause':'DIED','instances':1,'detail':'EXPIRED'}
					0 | 1 of 3 instances has stopped or died. | 'NOTICE','up':2,'reason':{'cause':'LEFT','instances':1,'detail':'EXPIRED'}
					0 | 2 replaced instances are still registered. | 'NOTICE','up':2,'reason':{'cause':'REPLACED','instances':2}
					1 | 3 of 4 instances are down or have died; 2 report themselves as down. | 'WARNING','up':1,'down':2,'died':1,'reason':{'cause':'OWN_STATUS','instances':2}
					1 | 1 of 2 instances is down. | 'WARNING','up':1,'down':1,'reason':{'cause':'OF_A_LATER_RELEASE','instances':1}
					2 | 0 of 2 instances are up. | 'CRITICAL','registered':2,'reason':null
					2 | 0 of 2 instances are up. 2 fail their health check. | 'CRITICAL','registered':2,'down':2,'reason':{'cause':'CHECK_FAILED','instances':2}
					2 | 0 up since | 'CRITICAL','died':2,'reason':{'cause':'DIED','instances':2,'detail':'EXPIRED','since':'2026-01-01T12:00:00Z'}
					""")
	void theServersFindingAboutAServiceGivesTheExitCode(int code, String text, String finding) {
		this.server.answer("GET /service-findings",
				"{'findings':[{'service':'search','level':%s}]}".formatted(finding));
		Run run = this.server.run("status");
		assertThat(run.out()).contains("! search: " + text).doesNotContain("All is well");
		assertThat(run.code()).isEqualTo(code);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			503 | {'type':'urn:roster:problem:not-read-yet'} | the server has not read its history yet.
			500 | {'detail':'Read the log.'}                 | Read the log.
			""")
	void unknownFindingsAboutServicesNeedAttention(int status, String problem, String cause) {
		this.server.answer("GET /service-findings", status, problem);
		this.server.answer("GET /events?limit=1000&after=0", status, problem);
		Run run = this.server.run("status");
		assertThat(run.out().lines()).endsWith("Locks      1 held, 3 waiting",
				"! Whether services are down is unknown: " + cause);
		assertThat(run.code()).isOne();
	}

	@Test
	void aServerThatHasReadItsHistoryAnswersForOneThatHasNot() {
		this.other.answer("GET /services", "{'services':[]}");
		this.other.answer("GET /ensemble", "{'quorum':true,'members':[],'findings':[]}");
		this.other.answer("GET /service-findings", 503, "{'type':'urn:roster:problem:not-read-yet'}");
		assertThat(Run.of("status", "--url", this.other.url() + "," + this.server.url()).lines())
			.endsWith("All is well.");
	}

	@Test
	void eventsThatCannotBeReadAreANotice() {
		this.server.answer("GET /events?limit=1000&after=0", 500, "{}");
		assertThat(this.server.run("status").lines()).last()
			.asString()
			.startsWith("! Whether instances come and go is unknown");
	}

	@Test
	void eachServiceWithoutAnInstanceUpIsNamed() {
		this.server.answer("GET /service-findings",
				"{'findings':%s}".formatted(IntStream.range(0, 8)
					.mapToObj("{'service':'s%d','level':'CRITICAL','registered':1}"::formatted)
					.toList()));
		assertThat(this.server.run("status").out()).contains("! s0: 0 of 1", "! s7: 0 of 1");
	}

	@Test
	void realTroubleComesBeforePlannedWork() {
		this.server.answer("GET /services",
				"{'services':[{'name':'maps','instances':2,'up':1},{'name':'search','instances':9,'up':8}]}");
		this.server.answer("GET /services/maps", """
				{'instances':[{'id':'a','address':'vm','port':80,'status':'DRAINING',
				'statusSetting':{'by':'ann','at':'2026-01-01T12:00:00Z'}}]}""");
		this.server.answer("GET /service-findings", """
				{'findings':[{'service':'search','level':'NOTICE','up':8,'down':1,
				'reason':{'cause':'CHECK_FAILED','instances':1}}]}""");
		Run run = this.server.run("status");
		assertThat(run.out()).containsSubsequence("! search: 1 of 9", "! maps vm:80 is DRAINING");
		assertThat(run.code()).isOne();
	}

	@Test
	void aHealthyInstallationExitsWith0() {
		assertThat(this.server.run("status").lines()).containsExactly("ZooKeeper  1 of 1 members answer, zk1 leads",
				"Services   1 service, 2 instances, 2 up", "Calls      0 callers of 0 services",
				"Locks      1 held, 3 waiting", "All is well.");
	}

	@Test
	void standbysMayWaitForLong() {
		this.server.answer("GET /lock-service/locks", "{'locks':[{'name':'a','waitingMs':60000,'onlyStandbys':true}]}");
		assertThat(this.server.run("status").out()).contains("All is well.");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					1 | roster-3:8760 cannot reach 10 instances | /checks | {'unreachable':[{'replica':'roster-3:8760','instances':10,'example':'10.0.0.7:80'}]}
					1 | fill 83%. See | /ensemble/limits | {'near':['The names fill 83%.'],'unknown':[]}
					2 | ZooKeeper for 1m | /services | {'services':[],'stale':true,'ageMs':60000}
					1 | ann holds the lock a | /lock-service/locks | {'locks':[{'name':'a','holder':'ann','waitingMs':60000}]}
					1 | a: the deletion of b is refused by 1 instance: no number | /config | {'missed':{},'refused':{'count':1,'properties':[{'application':'a','key':'b','deleted':true,'instances':1,'reason':'no number'}]}}
					1 | lane canary has a share of 5%, and no instance | /lanes | {'lanes':[{'name':'canary','percent':5,'instances':[]}]}
					1 | The reserve in west is stale since | /reserves | {'centres':[{'name':'west','staleSince':'2026-01-01T12:00:00Z','services':[]}]}
					1 | import of invoices from http://b fails: it answers 401 | /reserves | {'centres':[],'failingImports':[{'url':'http://b','service':'invoices','reason':'it answers 401'}]}
					1 | bikesvc a:80 is UP, but fails: status 500 since | /calls | {'ejections':[{'service':'bikesvc','address':'a:80','ejectedBy':2,'callers':3,'applications':['shop','gateway'],'reason':'500','since':'2026-01-01T12:00:00Z','sick':true}]}
					2 | Deadlock: ann, bob | /lock-service/deadlocks | {'deadlocks':[{'owners':['ann','bob'],'locks':['a']}]}
					""")
	void aFindingSetsTheExitCode(int code, String finding, String path, String answer) throws Exception {
		this.server.answer("GET " + path, answer);
		Run text = this.server.run("status");
		assertThat(text.code()).isEqualTo(code);
		assertThat(text.out()).contains(finding).doesNotContain("All is well");
		Run json = this.server.run("status", "--json");
		assertThat(json.code()).isEqualTo(code);
		JsonObject first = JsonParser.object().from(json.out()).getArray("findings").getObject(0);
		assertThat(first.getString("level")).isEqualTo((code == 2) ? "CRITICAL" : "WARNING");
		assertThat(first.getString("text")).contains(finding);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					"invoice" is called, but has no instance | 200 | {'calls':[{'caller':'billing','service':'invoice','state':'NO_INSTANCE'}]}
					Requests to maps fail | 200 | {'calls':[{'caller':'shop','service':'maps','state':'FAILING'}]}
					billing b:80 is cut off | 200 | {'cutOff':[{'application':'billing','instance':'b:80'}]}
					Ejected by 1 of 3 callers: shop | 200 | {'ejections':[{'service':'bikesvc','address':'a:80','ejectedBy':1,'callers':3,'applications':['shop']}]}
					ejected an instance is unknown | 503 | {'detail':'not loaded'}
					""")
	void minorProblemsOfCallersAreNoticesAndExitWith0(String notice, int status, String answer) throws Exception {
		this.server.answer("GET /calls", status, answer);
		assertThat(this.server.run("status").lines()).anyMatch((line) -> line.contains(notice))
			.doesNotContain("All is well.");
		JsonObject json = this.server.run("status", "--json").json();
		assertThat(json.getArray("findings")).isEmpty();
		assertThat(json.getArray("notices")).singleElement().asString().contains(notice);
	}

	@Test
	void aFailingServiceIsCriticalAndComesFirstInShortLines() throws Exception {
		String service = "s".repeat(40);
		List<String> callers = IntStream.range(10, 30).mapToObj((i) -> "'" + "c".repeat(38) + i + "'").toList();
		this.server.answer("GET /calls", """
				{'calls':[{'caller':'shop','service':'%1$s','state':'FAILING'}],
				'ejections':[{'service':'%1$s','address':'10.100.100.100:8080','ejectedBy':40,'callers':40,
				'applications':%2$s,'reason':'no answer','since':'2026-01-01T12:00:00Z','sick':true}],
				'failures':[{'service':'%1$s','failedPercent':75,'applications':%2$s,'reason':'500',
				'since':'2026-01-01T12:00:00Z'}]}""".formatted(service, callers));
		Run run = this.server.run("status");
		assertThat(run.code()).isEqualTo(2);
		assertThat(run.out()).containsSubsequence("! About 75% of the requests to " + service + " fail: status 500",
				"  Affected callers: ccc", "10 and at least 19 more.", "is UP, but fails: no answer",
				"  Ejected by 40");
		assertThat(run.out().lines()).allMatch((line) -> line.length() <= 120);
		JsonObject json = JsonParser.object().from(this.server.run("status", "--json").out());
		assertThat(json.getArray("findings").getObject(0).getString("text")).contains("75%", "Affected callers");
		assertThat(json.getArray("notices")).isEmpty();
	}

	@Test
	void unknownCallersAndTroubleInLanesAreNoFindings() {
		this.server.answer("GET /calls", """
				{'unknown':4,'truncated':true,'calls':[{'caller':'shop@bob','service':'new','state':'NO_INSTANCE'}],
				'ejections':[{'service':'bikes@bob'}],'cutOff':[{'application':'shop@bob'}]}""");
		assertThat(this.server.run("status").out())
			.contains("1 caller of 1 service; the calls of 4 instances are unknown", "incomplete", "All is well");
	}

	@Test
	void lostInstancesInALaneCauseNoFinding() {
		this.server.answer("GET /services", "{'services':[{'name':'bikes@bob','instances':1,'up':0}]}");
		this.server.answer("GET /lanes", "{'lanes':[{'name':'bob','percent':0,'instances':[]}]}");
		this.server.answer("GET /events?limit=1000&after=0",
				"""
						{'events':[{'revision':'1','at':'%s','service':'bikes@anna','instance':'a','change':'LEFT','cause':'EXPIRED'}]}
						"""
					.formatted(Instant.now().minusSeconds(600)));
		assertThat(this.server.run("status").out()).contains("All is well");
	}

	@Test
	void aReserveInUseCausesAWarningOnlyIfLocalInstancesWereLost() {
		this.server.answer("GET /services", "{'services':[{'name':'bikes','instances':1,'up':1}]}");
		this.server.answer("GET /reserves",
				"{'centres':[{'name':'west','services':[{'name':'bikes','inUse':true},{'name':'maps','inUse':true}]}]}");
		assertThat(this.server.run("status").out()).contains("Reserve    west: 2 services, in use for bikes, maps",
				"All is well");
		this.server.answer("GET /events?limit=1000&after=0",
				"""
						{'events':[{'revision':'1','at':'%s','service':'bikes','instance':'a','change':'LEFT','cause':'EXPIRED'}]}
						"""
					.formatted(Instant.now().minusSeconds(600)));
		Run run = this.server.run("status");
		assertThat(run.out()).contains("! bikes lives on its reserve in west").doesNotContain("! maps");
		assertThat(run.code()).isOne();
	}

	@Test
	void aServerThatHasNeverReachedZooKeeperListsEveryMember() throws Exception {
		this.server.answer("GET /services", 503, "{'type':'urn:roster:problem:not-read-yet','detail':'Ask again.'}");
		this.server.answer("GET /ensemble",
				"""
						{'quorum':null,'members':[{'address':'zk1','role':'unreachable','voter':true,'answers':true,'state':'waiting'},
						{'address':'zk2','role':'unreachable','voter':true,'answers':false,'state':'down'},
						{'address':'zk10','role':'unreachable','voter':true,'answers':false,'state':'unknown'}],
						'findings':[{'severity':'warning','detail':'zk1 does not serve.','action':'Make room.\\u001b'}]}""");
		Run run = this.server.run("status");
		assertThat(run.out().lines()).containsExactly("ZooKeeper  1 of 3 members answer (1 not serving), 1 unknown",
				"           zk1   waiting", "           zk2   down", "           zk10  unknown", "Services   unknown",
				"Locks      unknown",
				"! The server has not read its data from ZooKeeper yet. Services and locks are unknown.",
				"! zk1 does not serve. Make room.\\u001b");
		assertThat(run.code()).isEqualTo(2);
		JsonObject json = JsonParser.object().from(this.server.run("status", "--json").out());
		assertThat(json).containsEntry("quorum", null);
		assertThat(json.getArray("members")).hasSize(3);
		this.server.run("services").assertFailed(69, "See: roster status");
	}

	@ParameterizedTest
	@CsvSource({ "notice, 0", "warning, 1", "critical, 2" })
	void theServerDecidesHowBadAProblemOfZooKeeperIs(String severity, int code) {
		this.server.answer("GET /ensemble",
				"""
						{'quorum':true,'members':[{'address':'zk1','role':'follower','voter':true,'answers':true,'state':'serving'}],
						'findings':[{'severity':'%s','detail':'The cause.','action':'The remedy.'}]}"""
					.formatted(severity));
		Run run = this.server.run("status");
		assertThat(run.out()).contains("zk1  follower", "! The cause. The remedy.");
		assertThat(run.code()).isEqualTo(code);
	}

	@ParameterizedTest
	@CsvSource({ "chroot-missing, false", "member-down, true" })
	void onlyAMissingChrootReplacesTheFindingOnTheLockService(String code, boolean isNamed) {
		this.server.answer("GET /lock-service/locks", "{'locks':[],'stale':true}");
		this.server.answer("GET /ensemble", """
				{'quorum':true,'members':[],
				'findings':[{'code':'%s','severity':'critical','detail':'The cause.'}]}""".formatted(code));
		Run run = this.server.run("status");
		assertThat(run.out()).contains("! The cause.", "Locks      unknown");
		assertThat(run.out().contains("The lock service does not work")).as(run.out()).isEqualTo(isNamed);
		assertThat(run.code()).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			2 | 503 | 'urn:roster:problem:lock-service-unreachable','gone':true
			1 | 503 | 'urn:roster:problem:lock-service-unreachable','gone':false
			1 | 503 | 'urn:roster:problem:lock-service-unreachable'
			1 | 404 | 'urn:roster:problem:no-lock-service'
			""")
	void onlyALockServiceThatIsGoneIsCritical(int code, int status, String problem) {
		this.server.answer("GET /lock-service/locks", status, "{'detail':'The cause.','type':%s}".formatted(problem));
		Run run = this.server.run("status");
		assertThat(run.out()).contains("Locks      unknown", "! The lock service does not work: The cause.");
		assertThat(run.code()).isEqualTo(code);
	}

	@Test
	void theLockServiceIsNotGoneWhileAnotherServerReachesIt() {
		this.server.answer("GET /lock-service/locks", 503,
				"{'type':'urn:roster:problem:lock-service-unreachable','gone':true}");
		this.other.answer("GET /lock-service/locks", "{'locks':[]}");
		this.other.answer("GET /lock-service/deadlocks", "{'deadlocks':[]}");
		Run run = Run.of("status", "--url", this.server.url() + "," + this.other.url());
		assertThat(run.out()).contains("0 held, 0 waiting");
		assertThat(run.code()).isZero();
	}

	@Test
	void anInstanceThatHasMissedValuesIsNamedWithThePropertiesAndTheRemedy() {
		this.server.answer("GET /config",
				"""
						{'refused':{},'missed':{'count':1,'applications':[{'name':'bikesvc','instanceCount':1,'instances':['vm:80'],
						'keyCount':2,'keys':['db.url','price']}]}}""");
		Run run = this.server.run("status");
		assertThat(run.out().lines()).endsWith(
				"! bikesvc: 1 instance has started without stored values. Restart vm:80.",
				"  Other values may still be in use for db.url, price.");
		assertThat(run.code()).isEqualTo(1);
	}

	@Test
	void manyMissedValuesAreCounted() {
		String application = "{'name':'a%d','instanceCount':40,'instances':['x','y'],'keyCount':90,'keys':['k']}";
		this.server.answer("GET /config", "{'refused':{},'missed':{'count':30,'applications':%s}}"
			.formatted(IntStream.range(0, 7).mapToObj(application::formatted).toList()));
		assertThat(this.server.run("status").out().lines()).endsWith(
				"! a4: 40 instances have started without stored values. Restart x, y and 38 more.",
				"  Other values may still be in use for k and 89 more.",
				"! More applications have started without stored values.", "  Restart a5, a6 and 23 more.");
	}

	@Test
	void noAnswerExitsWith2() {
		this.server.hangUp();
		this.server.run("status").assertFailed(2, "does not answer");
	}

	@ParameterizedTest
	@CsvSource({ "401", "403", "404" })
	void aRefusalExitsWith2(int status) {
		this.server.answer("GET /services", status, "{'detail':'a\\u001bc'}");
		this.server.run("status").assertFailed(2, "a\\u001bc");
	}

	@Test
	void aFailureOfALaterCallExitsWith2() {
		this.server.answer("GET /services", "{'services':[{'name':'bikesvc','instances':2,'up':1}]}");
		this.server.hangUp("GET /services/bikesvc");
		this.server.run("status").assertFailed(2, "does not answer");
	}

	@Test
	void aServerThatIsCutOffIsNamedIfAnotherOneAnswers() {
		this.other.answer("GET /services", "{'services':[],'stale':true}");
		Run run = Run.of("status", "--url", this.other.url() + "," + this.server.url());
		assertThat(run.out()).contains("2 up", "! " + this.other.url());
		assertThat(run.code()).isEqualTo(1);
	}

}
