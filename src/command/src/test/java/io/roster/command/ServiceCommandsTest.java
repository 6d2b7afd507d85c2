package io.roster.command;

import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands {@code services}, {@code drain} and {@code undrain}. */
class ServiceCommandsTest {

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET /services", "{'services':[{'name':'bikesvc','instances':3,'up':2},{'name':'unread'}]}");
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
				"10.0.0.1:81   SUSPECT                 b", "[fd00::1]:80  DRAINING by ann         c");
	}

	@Test
	void jsonIsTheAnswerOfTheServer() throws Exception {
		assertThat(this.server.run("--json", "services").json().getArray("services").getObject(0))
			.isEqualTo(Map.of("name", "bikesvc", "instances", 3, "up", 2));
	}

	@Test
	void aStaleListHasAWarning() {
		this.server.answer("GET /services", "{'services':[],'stale':true}");
		this.server.run("services").assertFailed(69, "last known");
		this.server.run("services", "--json").assertFailed(0, "last known");
	}

	@ParameterizedTest
	@ValueSource(strings = { "c", "[FD00::1]:80", "fd00::1" })
	void anInstanceIsDrainedByItsIdOrAddress(String instance) throws Exception {
		this.server.answer("PATCH /services/bikesvc/instances/c", "{'status':'DRAINING'}");
		assertThat(this.server.run("drain", "bikesvc", instance, "--why", "new disk").lines())
			.containsExactly("bikesvc [fd00::1]:80 is DRAINING.");
		assertThat(this.server.lastRequest().json()).isEqualTo(Map.of("status", "DRAINING", "reason", "new disk"));
	}

	@ParameterizedTest
	@CsvSource({ "undrain bikesvc a, UP", "drain bikesvc a --out-of-service, OUT_OF_SERVICE" })
	void theCommandChoosesTheStatus(String line, String status) throws Exception {
		this.server.answer("PATCH /services/bikesvc/instances/a", "{'status':'" + status + "'}");
		assertThat(this.server.run(("--json " + line).split(" ")).json()).containsEntry("status", status);
		assertThat(this.server.lastRequest().json()).isEqualTo(Map.of("status", status));
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.1, several", "10.0.0.9, none" })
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
	void anInstanceThatStaysOutOfServiceExitsWith1() {
		this.server.answer("PATCH /services/bikesvc/instances/a", "{'status':'OUT_OF_SERVICE'}");
		this.server.run("undrain", "bikesvc", "a").assertFailed(1, "is OUT_OF_SERVICE", "health check");
	}

	@Test
	void controlCharactersInAnAddressAreEscaped() {
		this.server.answer("GET /services/bikesvc", "{'instances':[{'id':'a','address':'\\u001bc','port':80}]}");
		this.server.answer("PATCH /services/bikesvc/instances/a", "{'status':'DRAINING'}");
		assertThat(this.server.run("drain", "bikesvc", "a").lines())
			.containsExactly("bikesvc \\u001bc:80 is DRAINING.");
	}

}
