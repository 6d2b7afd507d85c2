package io.roster.command.events;

import java.time.Instant;
import java.util.List;

import com.grack.nanojson.JsonArray;
import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class EventsCommandTests {

	private static final String AUDIT = "GET /lock-service/audit?after=0";

	private static final String RUNS = "GET /lock-service/tasks?runs=true&reported=true";

	private static final String HOUR = "&within=3601s";

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /config", "{'applications':[{'name':'shop'}]}");
		this.server.answer("GET /services", "{'services':[{'name':'maps'}]}");
		answerChanges("{'changes':[]}");
		answer("GET /events?limit=1000&after=0", "{'events':[]}");
		this.server.answer("GET /ensemble/elections", "{'elections':[]}");
		this.server.answer(RUNS, "{'tasks':[]}");
		Instant at = Instant.now().minusSeconds(4_500);
		answer(AUDIT, """
				{'more':true,'records':[{'revision':'1','at':'%s','change':'GRANTED','lock':'a','owner':'job'},
				{'revision':'2','at':'%s','change':'REVOKED','lock':'a','owner':'job','by':'ann','reason':'hangs'}]}"""
			.formatted(at, at));
		answer("GET /lock-service/audit?after=2",
				"""
						{'records':[{'revision':'3','at':'%s','change':'FORCED','lock':'b','node':'lock-1','state':'WAITING'}]}"""
					.formatted(at));
	}

	/**
	 * Gives the same answer whatever the filters are, as a server does that does not know
	 * them.
	 */
	private void answer(String call, String json) {
		for (String within : List.of("", HOUR, "&within=5401s", "&within=7201s", "&within=86399999999913601s")) {
			this.server.answer(call + within, json);
			this.server.answer(call + "&area=INSTANCE" + within, json);
			for (String name : List.of("shop", "maps", "a", "ZooKeeper", "typo", "job%2Fdaily", "job%252Fdaily")) {
				this.server.answer(call + "&name=" + name + within, json);
			}
		}
	}

	private void answerChanges(String json) {
		answer("GET /changes?limit=11000", json);
		answer("GET /changes?limit=11000&area=LANE", json.contains("'LANE'") ? json : "{'changes':[]}");
	}

	@ParameterizedTest
	@ValueSource(strings = { "2h", "1h30m", "999999999999d" })
	void revocationsAreEvents(String since) {
		assertThat(this.server.run("events", "--since", since).lines()).satisfiesExactly(
				(head) -> assertThat(head).startsWith("WHEN"),
				(revoked) -> assertThat(revoked).endsWith("a     holder job revoked, by ann (hangs)"),
				(forced) -> assertThat(forced).endsWith("b     waiter lock-1 removed by force"));
	}

	@Test
	void aHostHasTheEventsAndTheChangesOfItsInstances() {
		String at = Instant.now().minusSeconds(4_500).toString();
		this.server.answer("GET /hosts/vm/history", """
				{'events':[{'at':'AT','service':'maps','address':'VM','port':80,'change':'LEFT','cause':'EXPIRED'}]}"""
			.replace("AT", at));
		answerChanges(
				"""
						{'changes':[{'at':'AT','area':'INSTANCE','name':'maps','endpoint':'VM:80','detail':'DRAINING','by':'ann'},
						{'at':'AT','area':'INSTANCE','name':'maps','endpoint':'vm2:80','detail':'DRAINING','by':'bob'}]}"""
					.replace("'AT'", "'" + at + "'"));
		assertThat(this.server.run("events", "--host", "vm", "--since", "2h").lines()).satisfiesExactly(
				(head) -> assertThat(head).startsWith("WHEN"),
				(left) -> assertThat(left).endsWith("maps  VM:80 session ended"),
				(drained) -> assertThat(drained).endsWith("maps  VM:80 set to DRAINING, by ann"));
		assertThat(this.server.run("events", "--host", "vm").lines()).last().asString().contains("raise --since");
	}

	@Test
	void theEventOfAFailureHasItsReason() throws Exception {
		String events = """
				{'events':[{'at':'AT','service':'maps','address':'vm','port':80,'change':'UPDATED','status':'OUT_OF_SERVICE',
				'reason':{'cause':'CHECK_FAILED','detail':'status 503'}},
				{'at':'AT','service':'maps','address':'vm','port':80,'change':'UPDATED','status':'UP','reason':null},
				{'at':'AT','service':'maps','address':'vm','port':81,'change':'JOINED',
				'reason':{'cause':'OWN_STATUS','detail':null}}]}"""
			.replace("'AT'", "'" + Instant.now().minusSeconds(60) + "'");
		answer("GET /events?limit=1000&after=0", events);
		this.server.answer("GET /hosts/vm/history", events);
		assertThat(this.server.run("events").lines()).satisfiesExactly((head) -> assertThat(head).startsWith("WHEN"),
				(line) -> assertThat(line)
					.endsWith("vm:80 changed, status OUT_OF_SERVICE (health check failed: status 503)"),
				(line) -> assertThat(line).endsWith("vm:80 changed, status UP"),
				(line) -> assertThat(line).endsWith("vm:81 registered (the instance reports this status itself)"));
		assertThat(this.server.run("events", "--host", "vm").out()).contains("(health check failed: status 503)");
		JsonArray json = this.server.run("events", "--json").json().getArray("events");
		assertThat(json.getObject(0).getObject("reason")).containsEntry("cause", "CHECK_FAILED")
			.containsEntry("detail", "status 503");
		assertThat(json.getObject(1)).doesNotContainKey("reason");
		assertThat(json.getObject(2).getObject("reason")).containsEntry("detail", null);
	}

	@Test
	void aServiceHasTheEventsOfItsLanes() {
		String at = Instant.now().minusSeconds(60).toString();
		answer("GET /events?limit=1000&after=0", """
				{'events':[{'at':'AT','service':'maps@gone','instance':'a','change':'JOINED'},
				{'at':'AT','service':'maps2@other','instance':'b','change':'JOINED'},
				{'at':'AT','service':'canary','instance':'c','change':'JOINED'}]}""".replace("AT", at));
		this.server.answer("GET /lanes", "{'lanes':[{'name':'canary','instances':[{'name':'maps@canary'}]}]}");
		answerChanges("""
				{'changes':[{'at':'AT','area':'LANE','name':'canary','before':'5%','value':'20%','by':'ann'},
				{'at':'AT','area':'LANE','name':'gone','before':'1%','value':'0%','by':'ann'},
				{'at':'AT','area':'LANE','name':'other','before':'0%','value':'1%','by':'ann'}]}""".replace("AT", at));
		assertThat(this.server.run("events", "maps").lines()).satisfiesExactly(
				(head) -> assertThat(head).startsWith("WHEN"),
				(line) -> assertThat(line).endsWith("maps@gone  a registered"),
				(line) -> assertThat(line).endsWith("canary     share of the lane: 5% → 20%, by ann"),
				(line) -> assertThat(line).endsWith("gone       share of the lane: 1% → 0%, by ann"));
	}

	@Test
	void aServiceHasTheChangesOfItsProfilesAndTheServerFiltersWhatItCan() {
		answerChanges("""
				{'changes':[{'at':'AT','area':'CONFIGURATION','name':'shop,prod','detail':'a','value':'1','by':'ann'},
				{'at':'AT','area':'CONFIGURATION','name':'shop2','detail':'a','value':'2','by':'ann'}]}"""
			.replace("'AT'", "'" + Instant.now() + "'"));
		assertThat(this.server.run("events", "shop").lines()).hasSize(2)
			.last()
			.asString()
			.endsWith("shop,prod  a: (none) → 1, by ann");
		assertThat(this.server.calls()).containsExactly("GET /config",
				"GET /events?limit=1000&after=0&name=shop" + HOUR, "GET /changes?limit=11000&name=shop" + HOUR,
				RUNS + "&application=shop", AUDIT + HOUR, "GET /lock-service/audit?after=2" + HOUR,
				"GET /changes?limit=11000&area=LANE" + HOUR);
	}

	@Test
	void failedAndLostRunsAreListedNextToThePushes() {
		Instant push = Instant.now().minusSeconds(600);
		answerChanges(
				"{'changes':[{'at':'%s','area':'CONFIGURATION','name':'shop','detail':'a','value':'1','by':'ann'}]}"
					.formatted(push));
		String tasks = """
				{'tasks':[{'name':'Shop.mail','runs':[
				{'id':'5','result':'FAILED','start':'%1$s','application':'other'},
				{'id':'4','result':'SKIPPED','start':'%1$s','application':'shop','reason':'BUSY'},
				{'id':'3','result':'FAILED','start':'%2$s','durationMs':120000,'application':'shop',
				'owner':'shop@vm:7/Shop.mail#2','exception':'java.io.IOException'},
				{'id':'2','result':'LOST','start':'%2$s','application':'shop','reason':'MAX_HOLD'},
				{'id':'1','result':'FAILED','start':'2020-01-01T04:00:00Z','application':'shop'}]}]}"""
			.formatted(push.plusSeconds(90), push.minusSeconds(60));
		this.server.answer(RUNS, tasks);
		this.server.answer(RUNS + "&application=shop", tasks);
		assertThat(this.server.run("events", "shop").lines()).satisfiesExactly(
				(head) -> assertThat(head).startsWith("WHEN"),
				(line) -> assertThat(line)
					.endsWith("shop  task Shop.mail lost: the method was still running after its maxHold"),
				(line) -> assertThat(line).endsWith("shop  a: (none) → 1, by ann"),
				(line) -> assertThat(line).endsWith("shop  task Shop.mail on shop@vm:7 failed: java.io.IOException"));
		assertThat(this.server.run("events").lines()).hasSize(5);

		this.server.answer(RUNS + "&application=shop", 503, "{'detail':'No lock service is configured.'}");
		Run withoutLockService = this.server.run("events", "shop");
		assertThat(withoutLockService.lines()).hasSize(2);
		assertThat(withoutLockService.err()).contains("runs of tasks are not shown: No lock service");
	}

	@Test
	void anApplicationThatHasOnlyTasksIsKnown() {
		this.server.answer(RUNS + "&application=typo", "{'tasks':[]}");
		this.server.run("events", "typo").assertFailed(1, "no service, application or event has the name typo");
		this.server.answer(RUNS + "&application=typo", "{'tasks':[{'name':'Shop.mail'}]}");
		assertThat(this.server.run("events", "typo").lines()).containsExactly("Nothing happened in the last 1h.");
	}

	@Test
	void aMemberThatIsElectedAgainIsNotItsOwnPredecessor() {
		this.server.answer("GET /ensemble/elections",
				"{'elections':[{'at':'%s','winner':2,'before':{'leader':2}}]}".formatted(Instant.now()));
		assertThat(this.server.run("events", "ZooKeeper").lines()).last().asString().endsWith("member 2 leads again");
	}

	@ParameterizedTest
	@ValueSource(strings = { "shop", "maps", "a", "ZooKeeper" })
	void aKnownNameMayHaveNoEvents(String name) {
		assertThat(this.server.run("events", name).lines()).containsExactly("Nothing happened in the last 1h.");
	}

	@Test
	void aServerThatIsCutOffDoesNotReportThatNothingHappened() {
		this.server.answer("GET /config", "{'stale':true,'applications':[]}");
		Run run = this.server.run("events");
		run.assertFailed(69, "last known");
		assertThat(run.out()).isEmpty();
	}

}
