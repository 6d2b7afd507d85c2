package io.roster.command;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A read goes on to the next address. A change is sent once. */
class FailoverTests {

	private static final String OLD = "{'stale':true,'properties':{'mode':{'value':'old','version':'1'}}}";

	@RegisterExtension
	final StubServer first = new StubServer();

	@RegisterExtension
	final StubServer second = new StubServer();

	@BeforeEach
	void prepare() {
		for (StubServer server : new StubServer[] { this.first, this.second }) {
			server.answer("GET /config", "{'stale':false}");
			server.answer("GET /config/shop", "{'properties':{'mode':{'value':'new','version':'2'}}}");
			server.answer("GET /services/shop", "{'instances':[{'id':'a'}]}");
			server.answer("GET /teams", "{'teams':[{'name':'blue','id':'2a','state':'ADDED'}]}");
			server.answer("GET /lock-service/locks/a", "{'holders':[{'lease':'l1'}],'waiters':[]}");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			value = { "200 | " + OLD, "503 | {'detail':'No quorum.'}", "502 | <html>Bad gateway</html>" })
	void aReadGoesToTheNextAddress(int status, String body) {
		this.first.answer("GET /config/shop", status, body);
		assertThat(run("config get shop mode").lines()).containsExactly("new");
	}

	@Test
	void aRejectedRequestIsNotSentToTheNextAddress() {
		this.first.answer("GET /config/shop", 403, "{'detail':'Needs a role.'}");
		run("config get shop mode").assertFailed(1, "Needs a role.");
		assertThat(this.second.calls()).isEmpty();
	}

	@Test
	void theLeastStaleValueIsShownIfNoServerIsCurrent() {
		this.first.answer("GET /config/shop", "{'stale':true,'ageMs':9000,'properties':{'mode':{'value':'older'}}}");
		this.second.answer("GET /config/shop", OLD);
		Run run = run("config get shop mode");
		run.assertFailed(69, "last known");
		assertThat(run.out().lines()).containsExactly("old");
	}

	@Test
	void ifNoServerIsCurrentEachAddressIsNamed() {
		this.first.answer("GET /config/shop", OLD);
		this.second.answer("GET /config/shop", 503, "{'detail':'No quorum.'}");
		run("config set shop mode old").assertFailed(69, this.first.url(), "ZooKeeper", this.second.url(), "No quorum");
	}

	@Test
	void aChangeGoesToTheServerThatWasCurrent() {
		this.first.answer("GET /config/shop", OLD);
		this.second.answer("PUT /config/shop/mode", "{'value':'old'}");
		assertThat(run("config set shop mode old").lines()).containsExactly("- mode=new", "+ mode=old", "Written.");
		assertThat(this.first.calls()).containsExactly("GET /config/shop");
	}

	@Test
	void aChangeWithoutAReadAvoidsAServerThatIsCutOff() {
		this.first.answer("GET /config", "{'stale':true}");
		this.second.answer("POST /teams", 201, "{}");
		assertThat(run("teams add red --json").code()).isZero();
		assertThat(this.first.calls()).containsExactly("GET /config");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			config set shop mode old  | PUT /config/shop/mode
			config unset shop mode    | DELETE /config/shop/mode
			drain shop a              | PATCH /services/shop/instances/a?unlessLast=true
			revoke a --why x          | POST /lock-service/locks/a/leases/l1/revoke
			revoke a --why x --force  | DELETE /lock-service/locks/a/leases/l1?reason=x
			teams add red             | POST /teams
			teams remove blue --yes   | DELETE /teams/blue?force=false&id=2a
			""")
	void aChangeIsNeverSentTwice(String line, String call) {
		this.first.hangUp(call);
		run(line).assertFailed(69, "Whether the change was made is not known");
		assertThat(this.first.calls()).containsOnlyOnce(call);
		this.first.answer(call, 503, "{'detail':'No quorum.'}");
		run(line).assertFailed(69, "No quorum");
		this.first.answer(call, 401, "{}");
		run(line).assertFailed(1, "valid API key");
		assertThat(this.second.calls()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "config get shop unknown", "config history shop unknown", "config unset shop unknown",
			"services unknown", "drain unknown a" })
	void aStaleAnswerDoesNotProveThatSomethingIsMissing(String line) {
		this.first.answer("GET /config/shop", OLD);
		this.first.answer("GET /services/unknown", "{'stale':true,'instances':[]}");
		this.first.answer("GET /services", "{'stale':true,'services':[]}");
		this.first.run(line.split(" ")).assertFailed(69, "ZooKeeper");
	}

	private Run run(String line) {
		return Run.of((line + " --url " + this.first.url() + "," + this.second.url()).split(" "));
	}

}
