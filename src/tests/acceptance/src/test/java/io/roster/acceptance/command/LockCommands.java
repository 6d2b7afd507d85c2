package io.roster.acceptance.command;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.acceptance.InstalledCommand;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code lock}, {@code locks} and {@code revoke}. */
abstract class LockCommands extends AbstractCommands {

	private static final String DURATION = "\\d+[smh]( \\d+[sm])?";

	LockCommands(SharedServer server) {
		super(server);
	}

	/**
	 * Needs a process of its own, because the command takes over the signals and the
	 * standard streams. So this also tests the start script and the jar.
	 */
	@Test
	@EnabledOnOs(value = OS.LINUX, disabledReason = "roster lock is for Linux")
	void aCommandRunsWhileItsLockIsHeld() throws Exception {
		InstalledCommand.Answer answer = this.server.lock("invoices/7", "--wait", "0s", "--ttl", "10m", "--", "sh",
				"-c", "echo \"$ROSTER_LOCK $ROSTER_FENCING_TOKEN\"; exit 7");
		assertThat(answer.output()).containsPattern("(?m)^invoices/7 \\d+$");
		assertThat(answer.code()).isEqualTo(7);
	}

	@Test
	void aHolderIsRevokedAndThenRemoved() throws Exception {
		String holder = this.server.queue("job%252Fdaily", "carl");
		String waiter = this.server.queue("job%252Fdaily", "dora");
		eventually(() -> assertThat(this.roster.rows("locks")).contains("LOCK|HOLDER|HELD FOR|WAITERS|LONGEST WAIT")
			.anyMatch((row) -> row.matches("job/daily\\|carl\\|%1$s\\|1\\|%1$s".formatted(DURATION))));
		assertThat(this.roster.output("locks", "--json")).contains("job%2Fdaily");
		assertThat(queueOf("job/daily")).containsExactly("OWNER|SINCE|LEASE", "holds|carl|…|" + holder,
				"waits|dora|…|" + waiter);

		assertThat(this.roster.output("revoke", "job/daily", "--why", "it hangs"))
			.containsPattern("^carl: REVOKED. .* at most for (1h|[1-5]\\dm)");
		eventually(() -> assertThat(queueOf("job%2Fdaily")).contains("holds, revoked|carl|…|" + holder));
		this.roster.run("revoke", "job/daily", holder, "--waiter", "--why", "a mistake").assertFailed(1, "holds");
		assertThat(this.roster.rows("revoke", "job/daily", waiter, "--waiter", "--why", "a&b"))
			.containsExactly("dora: RELEASED");
		assertThat(this.roster.rows("revoke", "job/daily", holder, "--force", "--why", "still hangs"))
			.containsExactly("carl: RELEASED");

		eventually(() -> {
			assertThat(queueOf("job/daily")).containsExactly("Nobody holds job/daily.");
			assertThat(this.roster.rows("events", "job/daily")).containsExactly("WHEN|NAME|WHAT",
					"TIME|job/daily|holder carl revoked, by ann (it hangs)",
					"TIME|job/daily|waiter dora removed by force, by ann (a&b)",
					"TIME|job/daily|holder carl removed by force, by ann (still hangs)");
		});
		assertThat(this.roster.run("events", "job%2Fdaily", "--json").json().getArray("events").getObject(0))
			.containsEntry("name", "job%2Fdaily");
		assertThat(this.roster.rows("revoke", "job/daily", holder, "--why", "again"))
			.containsExactly("It had already ended.");
		this.roster.run("revoke", "job/dialy", holder, "--why", "a typo").assertFailed(1, "has no holder or waiter");
	}

	@Test
	void nothingIsRevokedWithoutExactlyOneHolder() {
		this.roster.run("revoke", "catalog", "--why", "test").assertFailed(1, "nobody holds catalog");
		this.server.queue("catalog", "carl", "SHARED", "{}");
		this.server.queue("catalog", "dora", "SHARED", "{}");
		eventually(() -> assertThat(queueOf("catalog")).hasSize(3));
		this.roster.run("revoke", "catalog", "--why", "test").assertFailed(1, "has 2 holders");
	}

	@Test
	void aClientOfZooKeeperIsRemovedByTheNameThatTheQueueShows() throws Exception {
		String node = "_c_" + UUID.randomUUID() + "-lock-0000000000";
		this.server.write("/locks/curator/" + node, "");
		eventually(() -> assertThat(queueOf("curator")).contains("holds|?|…|" + node));
		this.roster.run("revoke", "curator", "--why", "test").assertFailed(1, "only be removed with --force");
		assertThat(this.roster.output("revoke", "curator", node, "--why", "test", "--force")).contains("RELEASED");
		assertThat(this.server.zooKeeper().checkExists().forPath("/locks/curator/" + node)).isNull();
		eventually(() -> assertThat(this.roster.rows("events", "curator"))
			.endsWith("TIME|curator|holder " + node + " removed by force, by ann (test)"));
	}

	/** The server lists 500 locks. */
	@Test
	void locksBeyondTheListAreCounted() throws Exception {
		List<Op> creations = new ArrayList<>();
		for (int i = 0; i <= 500; i++) {
			String lock = "/locks/many-" + i;
			creations.add(Op.create(lock, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
			creations
				.add(Op.create(lock + "/lock-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
		}
		try (CuratorFramework holder = this.server.newZooKeeperClient()) {
			holder.start();
			holder.getZookeeperClient().getZooKeeper().multi(creations);
			eventually(() -> assertThat(this.roster.output("locks")).containsPattern("\\d+ of 5\\d\\d locks"));
		}
		eventually(() -> assertThat(this.roster.output("locks")).doesNotContain("many-"));
	}

	/** Returns the rows of a queue, with an ellipsis in place of each duration. */
	private List<String> queueOf(String lock) {
		return this.roster.rows("locks", lock)
			.stream()
			.map((row) -> row.replaceFirst("\\|" + DURATION + "\\|", "|…|"))
			.toList();
	}

}
