package io.roster.command.locks;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands {@code locks} and {@code revoke}. */
class LockCommandsTests {

	private static final String LOCK = "/lock-service/locks/invoices%252F7%20a";

	private static final String NAME = "invoices/7 a";

	@RegisterExtension
	final StubServer server = new StubServer();

	@BeforeEach
	void prepare() {
		this.server.answer("GET " + LOCK, """
				{'holders':[{'owner':'ann','lease':'l1','sinceMs':61000,'expiresInMs':20000}],
				'waiters':[{'owner':'bob','lease':'l2','sinceMs':2000}]}""");
	}

	@Test
	void onlyLocksInUseAreListed() {
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'a','holder':'ann','holders':1,'waiters':2,'heldMs':5000,'waitingMs':3000},
				{'name':'free','holders':0,'waiters':0}]}""");
		assertThat(this.server.run("locks").lines()).containsExactly("LOCK  HOLDER  HELD FOR  WAITERS  LONGEST WAIT",
				"a     ann     5s        2        3s");
	}

	@Test
	void aNameHasItsSlashesInTheTextOnly() throws Exception {
		this.server.answer("GET /lock-service/locks",
				"{'locks':[{'name':'job%2Fcart%2F%1B%2f\\u001b','holders':1,'waiters':0}]}");
		assertThat(this.server.run("locks").lines().get(1)).startsWith("job/cart/%1B%2f\\u001b ");
		assertThat(this.server.run("locks", "--json").json().getArray("locks").getObject(0)).containsEntry("name",
				"job%2Fcart%2F%1B%2f\u001b");
	}

	@Test
	void tasksAreListedApartFromLocks() {
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'task:Shop.mail:0123abcd','holders':1,'waiters':0,
				'task':{'name':'Shop.mail','due':'2020-01-15T04:00:00Z'}}],'all':{'locks':0,'tasks':2}}""");

		assertThat(this.server.run("locks").lines()).containsExactly("Nobody holds a lock.", "",
				"TASK       LAST DUE          STORED AS",
				"Shop.mail  " + Terminal.formatTime("2020-01-15T04:00:00Z") + "  task:Shop.mail:0123abcd",
				"1 of 2 scheduled tasks. The search in the console finds the others.");
	}

	@Test
	void theOnlyHolderIsRevoked() throws Exception {
		this.server.answer("POST " + LOCK + "/leases/l1/revoke", "{'state':'REVOKED'}");
		assertThat(this.server.run("revoke", NAME, "--why", "it hangs").lines()).singleElement()
			.asString()
			.contains("ann: REVOKED", "20s");
		assertThat(this.server.lastRequest().json()).isEqualTo(Map.of("reason", "it hangs"));
	}

	@Test
	void aServerThatCannotCheckForAWaiterRemovesNothing() {
		String removal = "DELETE " + LOCK + "/waiters/n2?reason=test";
		this.server.answer("GET " + LOCK, "{'holders':[],'waiters':[{'lease':'l2','node':'n2'}]}");
		this.server.answer(removal, 404, "{}".getBytes(StandardCharsets.UTF_8), Map.of());
		this.server.run("revoke", NAME, "l2", "--waiter", "--why", "test").assertFailed(1, "too old");
		assertThat(this.server.calls()).containsExactly("GET " + LOCK, removal);
	}

	@ParameterizedTest
	@ValueSource(strings = { "revoke a --why=test --waiter", "revoke a l2 --why=test --waiter --force" })
	void aWaiterNeedsItsLeaseAndNoForce(String command) {
		this.server.run(command.split(" ")).assertFailed(64, "--waiter needs");
		assertThat(this.server.calls()).isEmpty();
	}

	@Test
	void aStaleQueueIsMarkedAndNothingIsRevoked() throws Exception {
		this.server.answer("GET " + LOCK, 200,
				"{\"holders\":[{\"lease\":\"l1\"}],\"waiters\":[]}".getBytes(StandardCharsets.UTF_8),
				Map.of("Roster-Stale", "true"));
		this.server.run("locks", NAME).assertFailed(69, "last known");
		assertThat(this.server.run("locks", NAME, "--json").json()).containsEntry("stale", true);
		this.server.run("revoke", NAME, "--why", "test").assertFailed(69, "ZooKeeper");
		assertThat(this.server.calls()).containsOnly("GET " + LOCK);
	}

}
