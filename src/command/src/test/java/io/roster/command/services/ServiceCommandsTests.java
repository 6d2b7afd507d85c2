package io.roster.command.services;

import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands {@code services}, {@code drain} and {@code undrain}. */
class ServiceCommandsTests {

	private static final String CALLS = """
			{'calls':[{'caller':'shop\\u001b','service':'bikesvc','instances':2,'state':'EJECTED'},
			{'caller':'bikesvc','service':'maps','instances':1,'state':'NO_INSTANCE'}],
			'ejections':[{'service':'bikesvc','address':'10.0.0.1:80','ejectedBy':2,'callers':2,
			'applications':['shop\\u001b'],'reason':'500','since':'2026-01-01T12:00:00Z','sick':true}]}""";

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /services", "{'services':[{'name':'bikesvc','instances':3,'up':2},{'name':'unread'}]}");
		this.server.answer("GET /calls?service=bikesvc", "{'calls':[]}");
		this.server.answer("GET /lanes", "{'lanes':[]}");
		this.server.answer("GET /services/bikesvc", """
				{'instances':[{'id':'a','address':'10.0.0.1','port':80,'status':'UP'},
				{'id':'b','address':'10.0.0.1','port':81,'status':'UP','suspect':true},
				{'id':'c','address':'fd00::1','port':80,'status':'DRAINING','statusSetting':{'by':'ann'}}]}""");
	}

	@Test
	void servicesAreATable() {
		assertThat(this.server.run("services").lines()).containsExactly("SERVICE  INSTANCES  UP",
				"bikesvc  3          2", "unread   ?          ?");
	}

	@Test
	void instancesAreATable() {
		assertThat(this.server.run("services", "bikesvc").lines()).containsExactly(
				"ADDRESS       STATUS           SINCE  ID", "10.0.0.1:80   UP                      a",
				"10.0.0.1:81   SUSPECT                 b", "[fd00::1]:80  DRAINING by ann         c", "",
				"Called by: none reported");
	}

	@Test
	void anInstanceThatIsNotUpSaysWhy() throws Exception {
		String time = "2020-01-15T04:00:00Z";
		this.server.answer("GET /services/maps", """
				{'instances':[{'id':'a','address':'a','status':'DRAINING',
				'statusSetting':{'by':'ann','reason':'new disk','at':'TIME'}},
				{'id':'b','address':'b','status':'OUT_OF_SERVICE'},{'id':'c','address':'c','status':'OUT_OF_SERVICE'},
				{'id':'d','address':'d','status':'UP'}]}""".replace("'id'", "'name':'maps','id'")
			.replace("TIME", time));
		this.server.answer("GET /status-reasons?service=maps",
				"""
						{'reasons':[{'instance':'a','status':'DRAINING','cause':'CHECK_FAILED','detail':'connection refused'},
						{'instance':'b','status':'OUT_OF_SERVICE','cause':'CHECK_FAILED','detail':'status 503','since':'TIME'},
						{'instance':'c','status':'OUT_OF_SERVICE','cause':'OWN_STATUS','detail':'DOWN'},
						{'instance':'d','status':'OUT_OF_SERVICE','cause':'CHECK_PENDING'}]}"""
					.replace("'instance'", "'service':'maps','instance'")
					.replace("TIME", time));
		List<String> lines = this.server.run("services", "maps").lines();
		String shown = Terminal.formatTime(time);
		assertThat(lines.get(0)).endsWith("WHY");
		assertThat(lines.get(1)).endsWith("new disk (" + shown + "); health check failed: connection refused");
		assertThat(lines.get(2)).endsWith("health check failed: status 503 (" + shown + ")");
		assertThat(lines.get(3)).endsWith("the instance reports DOWN itself");
		assertThat(lines.get(4)).endsWith(" d");
		assertThat(this.server.run("services", "maps", "--json").json().getArray("reasons")).hasSize(4);
	}

	@Test
	void instancesAreSortedByTheNumbersOfTheirAddressesInTheTextOnly() throws Exception {
		this.server.answer("GET /services/bikesvc", """
				{'instances':[{'id':'none'},{'id':'a','address':'fd00::10','port':1},
				{'id':'b','address':'fd00::a','port':1},{'id':'c','address':'no:ip','port':1},
				{'id':'d','address':'vm-10','port':1},{'id':'e','address':'VM-9','port':1},
				{'id':'f','address':'10.0.0.10','port':1},{'id':'g','address':'10.0.0.9','port':1000},
				{'id':'h','address':'10.0.0.9','port':999}]}""".replace("'id'", "'status':'UP','id'"));
		assertThat(this.server.run("services", "bikesvc").lines()).map((line) -> line.split(" ")[0])
			.startsWith("ADDRESS", "10.0.0.9:999", "10.0.0.9:1000", "10.0.0.10:1", "VM-9:1", "vm-10:1", "[fd00::a]:1",
					"[fd00::10]:1", "[no:ip]:1", "none");
		assertThat(this.server.run("services", "bikesvc", "--json").json().getArray("instances").getObject(0))
			.containsEntry("id", "none");
	}

	@Test
	void zoneAndVersionAreShownIfAnInstanceHasThem() {
		this.server.answer("GET /services/bikesvc", """
				{'instances':[{'id':'a','address':'a','port':80,'status':'UP','metadata':{'version':'2.1'}},
				{'id':'b','address':'b','port':80,'status':'UP','metadata':{'zone':'north','team':'x'}}]}""");
		assertThat(this.server.run("services", "bikesvc").lines()).startsWith(
				"ADDRESS  STATUS  SINCE  ID  ZONE   VERSION", "a:80     UP             a          2.1",
				"b:80     UP             b   north");
	}

	@Test
	void aServiceHasItsCallersAndItsLanes() throws Exception {
		this.server.answer("GET /calls?service=bikesvc", CALLS);
		this.server.answer("GET /lanes",
				"""
						{'lanes':[{'name':'bob','percent':0,'instances':[{'name':'bikesvc2@bob'}]},{'name':'canary','percent':20,
						'instances':[{'name':'maps@canary'},{'name':'bikesvc@canary','address':'d','port':80,'status':'UP'}]}]}""");
		List<String> lines = this.server.run("services", "bikesvc").lines();
		assertThat(lines.get(1)).contains("status 500 since", "ejected by 2 of 2 callers");
		assertThat(lines.get(2)).endsWith("not ejected");
		assertThat(lines).endsWith("Called by: shop\\u001b (2 instances, ejects an instance of this service)",
				"Calls: maps (no instance)", "Lane canary, with a share of 20%: d:80 UP");
		JsonObject json = this.server.run("services", "bikesvc", "--json").json();
		assertThat(json.getArray("instances")).hasSize(3);
		assertThat(json.getArray("lanes")).hasSize(1);
		assertThat(json.getObject("reports").getArray("ejections")).hasSize(1);
	}

	@Test
	void aFailingServiceShowsItsFailureRateAndALineForEachCaller() {
		this.server.answer("GET /calls?service=bikesvc", """
				{'calls':[{'caller':'shop','service':'bikesvc','instances':2,'state':'FAILING','failedPercent':75},
				{'caller':'recommendations','service':'bikesvc','instances':1,'state':'FAILING'}],'truncated':true,
				'failures':[{'service':'bikesvc','failedPercent':75,'applications':['shop'],'reason':''}]}""");
		assertThat(this.server.run("services", "bikesvc").lines())
			.anyMatch((line) -> line.startsWith("! About 75% of the requests to bikesvc fail: errors since"))
			.endsWith("Called by:", "  shop (2 instances, about 75% of calls fail)",
					"  recommendations (1 instance, calls fail)", "Note: the list is incomplete");
	}

	@Test
	void theDrainOfTheLastInstanceNamesItsCallers() {
		this.server.answer("GET /calls?service=bikesvc", CALLS);
		this.server.answer("PATCH /services/bikesvc/instances/a", "{'status':'DRAINING'}");
		assertThat(this.server.run("drain", "bikesvc", "a", "--force").lines()).containsExactly(
				"bikesvc 10.0.0.1:80 is DRAINING.",
				"It was the last instance that was up. Called by: shop\\u001b (2 instances)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "drain bikesvc a", "drain bikesvc a --out-of-service" })
	void theLastInstanceIsNotDrainedWithoutForce(String command) {
		String checked = "PATCH /services/bikesvc/instances/a?unlessLast=true";
		this.server.answer(checked, 412, "{'type':'urn:roster:problem:instances-changed'}");
		this.server.run(command.split(" ")).assertFailed(1, "bikesvc would have no usable instance", "--force");
		assertThat(this.server.calls()).containsExactly("GET /services/bikesvc", checked);
	}

	@Test
	void aStaleListHasAWarning() {
		this.server.answer("GET /services", "{'services':[],'stale':true}");
		this.server.run("services").assertFailed(69, "last known");
		this.server.run("services", "--json").assertFailed(0, "last known");
	}

	@ParameterizedTest
	@ValueSource(strings = { "c", "[FD00::1]:80", "fd00::1", "[fd00:0:0:0:0:0:0:1]:80", "fd00:0::01", "[fd00::1]" })
	void anInstanceIsDrainedByItsIdOrAddress(String instance) throws Exception {
		this.server.answer("PATCH /services/bikesvc/instances/c?unlessLast=true", "{'status':'DRAINING'}");
		assertThat(this.server.run("drain", "bikesvc", instance, "--why", "new disk").lines())
			.containsExactly("bikesvc [fd00::1]:80 is DRAINING.");
		assertThat(this.server.lastRequest().json()).isEqualTo(Map.of("status", "DRAINING", "reason", "new disk"));
	}

	@ParameterizedTest
	@CsvSource({ "drain, fd00:77:0:0:0:0:0:2, [fd00:77::2]:80, DRAINING",
			"undrain, [fd00:77:0:0:0:0:0:2], [fd00:77::2]:80, UP", "drain, vm-1., VM-1:80, DRAINING" })
	void anotherSpellingOfTheAddressMatches(String command, String registered, String typed, String status) {
		this.server.answer("GET /services/shop", "{'instances':[{'id':'a','address':'" + registered + "','port':80}]}");
		String query = command.equals("drain") ? "?unlessLast=true" : "";
		this.server.answer("PATCH /services/shop/instances/a" + query, "{'status':'" + status + "'}");
		assertThat(this.server.run(command, "shop", typed).lines()).singleElement().asString().endsWith(status + ".");
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, several", "10.0.0.9, none", "[fd00:0::1]:81, none", "fd00::1:80, none" })
	void nothingIsDrainedUnlessExactlyOneInstanceMatches(String instance, String message) {
		this.server.run("drain", "bikesvc", instance).assertFailed(1, message, "10.0.0.1:80, 10.0.0.1:81");
		assertThat(this.server.calls()).containsExactly("GET /services/bikesvc");
	}

	@ParameterizedTest
	@CsvSource({ "typo, [], 1", "unread, [], 0", "stopped, [{}], 0" })
	void aServiceWithoutInstancesMustBeKnown(String service, String history, int code) throws Exception {
		this.server.answer("GET /services/" + service, "{'instances':[]}");
		this.server.answer("GET /events?limit=1&service=" + service, "{'events':" + history + "}");
		assertThat(this.server.run("services", service).code()).isEqualTo(code);
		assertThat(this.server.run("services", service, "--json").json().getArray("instances")).isEmpty();
	}

	@Test
	void controlCharactersInAnAddressAreEscaped() {
		this.server.answer("GET /services/bikesvc", "{'instances':[{'id':'a','address':'\\u001bc','port':80}]}");
		this.server.answer("PATCH /services/bikesvc/instances/a?unlessLast=true", "{'status':'DRAINING'}");
		assertThat(this.server.run("drain", "bikesvc", "a").lines())
			.containsExactly("bikesvc \\u001bc:80 is DRAINING.");
	}

}
