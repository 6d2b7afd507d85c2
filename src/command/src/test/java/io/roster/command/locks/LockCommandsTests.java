package io.roster.command.locks;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
	void bothFormsOfANameAreTheSameLock() {
		assertThat(this.server.run("locks", "invoices%2F7 a").lines())
			.isEqualTo(this.server.run("locks", NAME).lines());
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
	void aTaskShowsTheApplicationOfItsClaim() {
		this.server.answer("GET /lock-service/locks", """
				{'locks':[{'name':'task:Shop.mail:0123abcd','holders':1,'waiters':0,'application':'shop\\u001b',
				'task':{'name':'Shop.mail','due':'2020-01-15T04:00:00Z'}}]}""");

		List<String> lines = this.server.run("locks").lines();

		assertThat(lines.get(2)).endsWith("APPLICATION");
		assertThat(lines.get(3)).endsWith("task:Shop.mail:0123abcd  shop\\u001b");
	}

	@Test
	void aQueueHasHoldersAndWaiters() {
		assertThat(this.server.run("locks", NAME).lines()).containsExactly("       OWNER  SINCE  LEASE",
				"holds  ann    1m 1s  l1", "waits  bob    2s     l2");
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
	void forceDeletesTheNamedLease() {
		this.server.answer("DELETE " + LOCK + "/leases/l2?reason=a%26b", "{'state':'RELEASED'}");
		assertThat(this.server.run("revoke", NAME, "l2", "--force", "--why", "a&b").lines())
			.containsExactly("bob: RELEASED");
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

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			[]                              | nobody holds
			[{'lease':'l1'},{'lease':'l2'}] | has 2 holders
			[{'node':'lock-1'}]             | --force
			""")
	void nothingIsRevokedWithoutExactlyOneLease(String holders, String message) {
		this.server.answer("GET " + LOCK, "{'waiters':[],'holders':" + holders + "}");
		this.server.run("revoke", NAME, "--why", "test").assertFailed(1, message);
		assertThat(this.server.calls()).containsExactly("GET " + LOCK);
	}

	@ParameterizedTest
	@ValueSource(strings = { "--why=test", "--why=test --json" })
	void aLeaseThatTheLockNeverHadExitsWith1(String options) {
		this.server.answer("GET /lock-service/locks/typo", "{'holders':[],'waiters':[]}");
		this.server.answer("POST /lock-service/locks/typo/leases/l1/revoke", "{'state':'GONE'}");
		this.server.answer("GET /lock-service/audit?after=0", audit("other"));
		this.server.run(("revoke typo l1 " + options).split(" ")).assertFailed(1, "typo has no holder or waiter l1");
	}

	@Test
	void aRevocationCanBeRepeated() {
		this.server.answer("GET " + LOCK, "{'holders':[],'waiters':[]}");
		this.server.answer("POST " + LOCK + "/leases/l1/revoke", "{'state':'GONE'}");
		this.server.answer("GET /lock-service/audit?after=0", audit("invoices%2F7 a"));
		assertThat(this.server.run("revoke", NAME, "l1", "--why", "test").lines())
			.containsExactly("It had already ended.");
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

	private static String audit(String lock) {
		return "{'records':[{'revision':'1','change':'REVOKED','lock':'" + lock + "','lease':'l1'}]}";
	}

}
