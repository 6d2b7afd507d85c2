package io.roster.acceptance.command;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

import io.roster.acceptance.Command;
import io.roster.command.Run;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the commands for teams, backups and the help. */
abstract class AdministrationCommands extends AbstractCommands {

	AdministrationCommands(SharedServer server) {
		super(server);
	}

	@Test
	void aTeamIsAddedGetsNewPasswordsAndIsRemoved() throws Exception {
		List<String> settings = this.roster.rows("teams", "add", "green", "--max-znodes", "90000", "--max-data", "2MB");
		assertThat(settings).startsWith("Added the team green, with a quota of 90,000 znodes and 2 MB.")
			.contains("spring.cloud.zookeeper.connect-string=" + this.server.connectString() + "/green",
					"roster.zookeeper.username=green", "roster.zookeeper.clients[0].username=green-apps",
					"name: green-ensemble")
			.noneMatch((line) -> line.contains("null"));
		assertThat(this.roster.rows("teams")).contains("TEAM|ZNODES|MAX ZNODES|DATA|MAX DATA|STATE")
			.anyMatch((row) -> row.matches("green\\|[1-9]\\|90,000\\|\\d+ B\\|2 MB\\|ADDED"));

		List<String> replacement = this.roster.rows("teams", "passwords", "green", "--why", "leak");
		assertThat(this.roster.output("teams")).contains("ADDED, replacing passwords");
		assertThat(this.roster.rows("teams", "passwords", "green", "--finish"))
			.containsExactly("Removed the old passwords of the team green.");
		assertThat(replacement).noneMatch((line) -> line.contains("null"))
			.anyMatch((line) -> line.matches("roster.zookeeper.clients\\[1].password=.+"));
		assertThat(this.roster.output("teams")).doesNotContain("replacing passwords");

		this.roster.run("teams", "remove", "green").assertFailed(1, "This deletes /green with", "nothing was changed");
		assertThat(this.roster.answering("yes\n").rows("teams", "remove", "green"))
			.containsExactly("Removed the team green.");
		this.roster.run("teams", "remove", "green", "--yes").assertFailed(1, "there is no team green");
	}

	@Test
	void aBackupIsSavedInspectedAndRestored(@TempDir Path folder) throws Exception {
		String backup = folder.resolve("backup").toString();
		this.roster.answering("rate: 3\nvat: 19").output("config", "import", "tolls", "-");
		int znodes = this.roster.run("backup", backup, "--json").json().getInt("znodes");
		String summary = "The backup has %,d znodes. The newest was written at TIME.";
		assertThat(this.roster.rows("inspect", backup, "--list")).contains("2|/config/tolls/vat")
			.endsWith("The checksum is right. " + String.format(Locale.ROOT, summary, znodes));

		this.roster.output("config", "set", "tolls", "rate", "4");
		this.roster.output("config", "unset", "tolls", "vat");
		assertThat(this.roster.rows("restore", backup, "--dry-run")).containsSubsequence(
				String.format(Locale.ROOT, summary, znodes), "The fencing tokens would be raised.",
				"1 would be created:", "/config/tolls/vat", "1 would be changed, and lose what was written since:",
				"/config/tolls/rate");
		this.server.commandOf("ben").run("restore", backup, "--yes").assertFailed(1, "the API key of an operator");
		this.roster.run("restore", backup, "/config/tolls").assertFailed(1, "Type yes", "nothing was changed");
		InProcessCommand agreeing = this.roster.answering("yes\n");
		agreeing
			.runDisturbedBy(() -> this.roster.output("config", "unset", "tolls", "rate"), "restore", backup,
					"/config/tolls")
			.assertFailed(1, "other znodes than its preview");
		assertThat(agreeing.rows("restore", backup, "/config/tolls")).containsSubsequence("2 will be created:",
				"2 were created:");
		eventually(() -> assertThat(this.roster.rows("config", "export", "tolls", "--format", "properties"))
			.containsExactly("rate=3", "vat=19"));
	}

	@Test
	void aPartialBackupIsSavedOnlyOnRequest(@TempDir Path folder) throws Exception {
		Path backup = folder.resolve("backup");
		ACL unreadable = new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE);
		this.server.zooKeeper().create().withACL(new ArrayList<>(List.of(unreadable))).forPath("/private");
		try {
			this.roster.run("backup", backup.toString()).assertFailed(1, "/private");
			assertThat(backup).doesNotExist();
			assertThat(this.roster.output("backup", backup.toString(), "--partial")).contains("a part of the ensemble",
					"/private");
		}
		finally {
			this.server.zooKeeper().delete().forPath("/private");
		}
	}

	@Test
	void aRestoreNamesWhatItLeavesAlone(@TempDir Path folder) throws Exception {
		String backup = folder.resolve("backup").toString();
		CuratorFramework client = this.server.zooKeeper();
		client.create().creatingParentsIfNeeded().forPath("/archive/other/roster/changes");
		client.create().forPath("/archive/sealed", "old".getBytes(StandardCharsets.UTF_8));
		this.roster.output("backup", backup);
		client.setData().forPath("/archive/sealed", "new".getBytes(StandardCharsets.UTF_8));
		client.setACL().withACL(Ids.READ_ACL_UNSAFE).forPath("/archive/sealed");

		Run restore = this.roster.run("restore", backup, "/archive", "--yes");
		assertThat(restore.out()).contains("/archive/other is another installation", "1 cannot be restored:")
			.containsPattern("/archive/sealed: \\w+");
		assertThat(restore.code()).isOne();
	}

	@Test
	void theFencingTokensAreRaised() {
		long before = nextFencingToken();
		assertThat(this.roster.rows("raise-tokens", "--why", "lost disk"))
			.containsExactly("The fencing tokens were raised.");
		// Without a raise, two tokens differ by the number of writes in between.
		eventually(() -> assertThat(nextFencingToken() - before).isGreaterThan(Integer.MAX_VALUE));
	}

	private long nextFencingToken() {
		String path = "/api/v1/locks/tokens-%1$s/leases/%1$s".formatted(UUID.randomUUID());
		JsonNode lease = this.server.call("PUT", path, "{'owner':'ann','ttl':'1h'}");
		this.server.call("DELETE", path, "");
		return Long.parseLong(lease.path("fencingToken").asString());
	}

	@Test
	void aChangeNamesTheInstallationAndReachesNoOther() {
		assertThat(this.roster.run("config", "set", "sheds", "size", "20").err())
			.containsOnlyOnce("roster: installation staging");
		String[] expectsProd = Stream.of(this.roster.withOptions("config", "set", "sheds", "size", "30"))
			.map((word) -> word.equals(SharedServer.INSTALLATION) ? "prod" : word)
			.toArray(String[]::new);
		Run.of(expectsProd).assertFailed(1, "'prod' is expected", "is the installation 'staging'");
		assertThat(this.roster.rows("config", "get", "sheds", "size")).containsExactly("20");
	}

	@Test
	void theCompletionAndTheManualKnowTheCommands(@TempDir Path folder) throws Exception {
		String completion = this.roster.output("completion");
		assertThat(completion).contains("_picocli_roster_teams_remove");
		Command.run("bash -n '" + Files.writeString(folder.resolve("completion"), completion) + "'");
		assertThat(this.roster.output("manual")).contains(".SH LOCK", ".SH CONFIG", "roster teams remove",
				"\\-\\-json");
	}

}
