package io.roster.command.services;

import java.util.List;
import java.util.Map;

import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands {@code services}, {@code drain} and {@code undrain} with a host. */
class HostCommandsTests {

	private static final String DRAIN = "POST /hosts/vm/drain";

	private static final String NO_SUCH_HOST = "{'type':'urn:roster:problem:no-such-host','detail':'vm has none.'}";

	@RegisterExtension
	final StubServer server = new StubServer();

	@Test
	void theInstancesOfAHostAreATable() throws Exception {
		this.server.answer("GET /hosts/%5Bfd00%3A%3A1%5D", """
				{'instances':[{'name':'maps@ann','id':'a','address':'fd00::1','port':80,'status':'UP',
				'metadata':{'zone':'\\u001b'}}]}""");
		assertThat(this.server.run("services", "--host", "[fd00::1]").lines()).containsExactly(
				"SERVICE   ADDRESS       STATUS  SINCE  ID  ZONE",
				"maps@ann  [fd00::1]:80  UP             a   \\u001b");
		assertThat(this.server.run("services", "--host", "[fd00::1]", "--json").json().getArray("instances"))
			.hasSize(1);
	}

	@Test
	void aServerThatIsCutOffDoesNotReportThatAHostIsEmpty() {
		this.server.answer("GET /config", "{'stale':true}");
		answerAll(404, NO_SUCH_HOST);
		this.server.run("services", "--host", "vm").assertFailed(69, "ZooKeeper");
	}

	@Test
	void aStaleListHasAWarning() {
		this.server.answer("GET /hosts/vm", "{'stale':true,'instances':[]}");
		this.server.run("services", "--host", "vm").assertFailed(69, "last known");
		this.server.run("services", "--host", "vm", "--json").assertFailed(0, "last known");
	}

	@Test
	void aMissingKeyIsNamed() {
		answerAll(401, "");
		this.server.run("drain", "--host", "vm").assertFailed(1, "API key");
	}

	@Test
	void aDrainShowsTheOutcomeForEachInstance() throws Exception {
		this.server.answer(DRAIN, result("DRAINING", false, "", entry("cart", "CHANGED", "DRAINING"),
				entry("maps", "UNCHANGED", "OUT_OF_SERVICE")));
		assertThat(this.server.run("drain", "--host", "vm", "--why", "patch day").lines()).containsExactly(
				"SERVICE  ADDRESS  STATUS                 RESULT", "cart     vm:80    DRAINING by ann        changed",
				"maps     vm:80    OUT_OF_SERVICE by ann  left alone", "", "Set 1 of 2 instances on vm to DRAINING.");
		assertThat(this.server.lastRequest().json())
			.isEqualTo(Map.of("reason", "patch day", "outOfService", false, "force", false, "dryRun", false));
	}

	@ParameterizedTest
	@ValueSource(strings = { "drain", "undrain" })
	void thePreviewOfADryRunIsACondition(String command) {
		String call = "POST /hosts/vm/" + command;
		this.server.answer(call, result("UP", true, "").replaceFirst("\\{", "{'fingerprint':'p1',"));
		this.server.answer(call + "?fingerprint=p1", 412, "{'detail':'The preview no longer applies.'}");
		assertThat(this.server.run(command, "--host", "vm", "--dry-run").out()).contains("add --fingerprint p1");
		this.server.run(command, "--host", "vm", "--fingerprint", "p1").assertFailed(1, "no longer applies");
	}

	@ParameterizedTest
	@ValueSource(strings = { "drain", "undrain", "drain --json" })
	void eachInstanceThatCouldNotBeChangedIsNamed(String command) {
		answerAll(200, result("UP", false, "", entry("cart", "FAILED", "DRAINING"), entry("maps", "CHANGED", "UP"),
				entry("shop", "FAILED", "DRAINING")));
		this.server.run((command + " --host vm").split(" "))
			.assertFailed(1, "cart vm:80: no \\u001b", "shop vm:80: no", "2 instances could not be set to UP");
	}

	@Test
	void undrainSucceedsAndNamesTheInstancesThatWaitForTheirHealthCheck() {
		answerAll(200,
				result("UP", false, "", entry("cart", "CHANGED", "UP"), entry("maps", "CHANGED", "OUT_OF_SERVICE")));
		Run run = this.server.run("undrain", "--host", "vm");
		assertThat(run.code()).isZero();
		assertThat(run.lines()).endsWith("Not up until their own status or their health check allows it: maps vm:80");
	}

	@Test
	void undrainNamesEachOperatorAndTheAbsentInstances() {
		answerAll(200,
				"""
						{'host':'vm','status':'UP','instances':[{'outcome':'CHANGED','removedSetting':{'by':'bob','reason':'corrupt'},
						'instance':{'name':'cart','address':'vm','port':80,'status':'UP'}}],
						'absent':[{'outcome':'CHANGED','removedSetting':{'by':'ann'},
						'instance':{'name':'maps','address':'vm','port':81,'status':'UP'}}]}""");
		assertThat(this.server.run("undrain", "--host", "vm").lines()).containsExactly(
				"SERVICE  ADDRESS  STATUS  RESULT", "cart     vm:80    UP      changed",
				"maps     vm:81    UP      changed (absent)", "", "Taken out by bob (corrupt): cart vm:80",
				"Taken out by ann: maps vm:81", "Set 2 of 2 instances on vm to UP.");
	}

	@Test
	void theHostsAreATableInTheOrderOfNumbers() {
		this.server.answer("GET /hosts",
				"""
						{'hosts':[{'host':'vm-10','ipAddresses':['192.0.2.1'],'status':'UP','instances':2,'up':2,'statusSettings':[]},
						{'host':'vm-9','ipAddresses':[],'status':'DRAINED','instances':1,'absent':3,
						'statusSettings':[{'by':'ann','reason':'patch day'},{'by':'bob'}]}]}""");
		assertThat(this.server.run("hosts").lines()).containsExactly(
				"HOST               INSTANCES  UP  ABSENT  STATUS   SET BY",
				"vm-9               1          0   3       DRAINED  ann (patch day), bob",
				"vm-10 (192.0.2.1)  2          2   0       UP");
	}

	@Test
	void aListOfHostsThatIsStaleFails() {
		this.server.answer("GET /hosts", "{'stale':true,'hosts':[]}");
		this.server.run("hosts").assertFailed(69, "last known");
	}

	private void answerAll(int status, String json) {
		for (String call : List.of("GET /hosts/vm", DRAIN, "POST /hosts/vm/undrain")) {
			this.server.answer(call, status, json);
		}
	}

	private static String result(String status, boolean dryRun, String lastOf, String... entries) {
		return "{'host':'vm','status':'%s','dryRun':%s,'lastOf':[%s],'absent':[],'instances':[%s]}".formatted(status,
				dryRun, lastOf, String.join(",", entries));
	}

	private static String entry(String service, String outcome, String status) {
		String setting = status.equals("UP") ? "null" : "{'by':'ann'}";
		return """
				{'outcome':'%s','problem':'no \\u001b',
				'instance':{'name':'%s','address':'vm','port':80,'status':'%s','statusSetting':%s}}"""
			.formatted(outcome, service, status, setting);
	}

}
