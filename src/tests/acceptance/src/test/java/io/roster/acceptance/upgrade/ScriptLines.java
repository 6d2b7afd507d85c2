package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.http.openapi.ReleasedLines;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a script gets from roster: exit codes, and the fields of {@code --json}. The
 * recorded lines name each command by its text, so a changed command counts as a break.
 */
final class ScriptLines {

	private static final Duration BOUND = Duration.ofMinutes(1);

	private static final List<String> COMMANDS = List.of("status --json", "doctor --json", "services --json",
			"drain maps 10.0.0.7:8080 --why disk --json", "services maps --json", "status --json --url $URL",
			"undrain maps 10.0.0.7:8080 --why done --json", "drain maps 10.0.0.9", "drain maps",
			"config set maps zoom 1 --why first --json", "config set maps zoom 2 --dry-run --json",
			"config set maps zoom 2", "config revert maps zoom --json", "config get --json", "config get maps --json",
			"config get maps zoom --json", "config get maps unknown", "config history maps zoom --json",
			"teams add blue --max-znodes 500 --max-data 2MB --why new --json", "teams --json",
			"teams remove blue --yes --json", "backup script.snapshot --json", "config unset maps zoom --json",
			"restore script.snapshot --yes --json", "events --since 1h --json", "locks --json", "locks held --json",
			"lock free -- printenv ROSTER_FENCING_TOKEN", "lock free -- test 1 -eq x", "lock held --wait 0s -- true",
			"lock free --ttl 1s -- true", "revoke held --why hangs --json", "lanes share canary 5% --json",
			"lanes --json", "config export maps", "config import maps maps.properties --json",
			"inspect script.snapshot --json", "raise-tokens --why loss --json",
			"config set maps zoom 4 --require-use --wait 1s --json", "config export maps --format properties",
			"lanes share unknown 0%", "events maps --json", "restore script.snapshot /config/maps --dry-run --json",
			"inspect script.snapshot --list", "teams add red", "teams passwords red --json",
			"teams passwords red --finish --json", "completion", "config apply repository --check --json",
			"config apply repository --prune --json", "config apply repository --check",
			"services --host 10.0.0.7 --json", "drain --host 10.0.0.7 --why patch --json",
			"undrain --host 10.0.0.7 --why done --json", "undrain --host 10.0.0.9", "config history maps --json",
			"config undo maps --dry-run --json", "config undo maps --json", "config undo maps 1",
			"config rollback maps 1", "hosts --json", "events --host 10.0.0.7 --json",
			"config rollback maps --before 1");

	private final SortedSet<String> lines = new TreeSet<>();

	private final RosterCommand roster;

	private final RunningApplication server;

	private ScriptLines(RosterCommand roster, RunningApplication server) {
		this.roster = roster;
		this.server = server;
	}

	/** Runs the commands against a new server, and stops the server. */
	static SortedSet<String> of(RosterCommand roster, RunningApplication server)
			throws IOException, InterruptedException {
		ScriptLines script = new ScriptLines(roster, server);
		script.registerAndAcquire();
		Files.writeString(roster.folder().resolve("maps.properties"), "zoom=3\nstyle=dark\n");
		Path repository = Files.createDirectories(roster.folder().resolve("repository"));
		Files.writeString(repository.resolve("orders.yml"), "limit: 5\n");
		for (String command : COMMANDS) {
			script.run(command);
		}
		script.loseALock();
		script.claimATask();
		script.runATask();
		script.failAHealthCheck();
		server.kill();
		for (String command : List.of("services", "status", "doctor")) {
			script.add("roster " + command + " (no server)", roster.start(command));
		}
		return script.lines;
	}

	private void registerAndAcquire() {
		Http.Answer instance = Http.post(this.server.uri("/api/v1/services/maps/instances"),
				"{\"address\":\"10.0.0.7\",\"port\":8080,\"ttl\":\"1h\"}");
		assertThat(instance.status()).as(instance.body()).isEqualTo(201);
		// With a second instance, a drained one is a warning only.
		Http.post(this.server.uri("/api/v1/services/maps/instances"),
				"{\"address\":\"10.0.0.8\",\"port\":8080,\"ttl\":\"1h\"}");
		Http.Answer lease = Http.post(this.server.uri("/api/v1/locks/held/leases"),
				"{\"owner\":\"job\",\"ttl\":\"1h\"}");
		assertThat(lease.status()).as(lease.body()).isEqualTo(201);
		Awaitility.await("a leader")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/ensemble").path("quorum").asBoolean(false));
		Awaitility.await("the findings")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/service-findings").has("findings"));
	}

	private void run(String command) throws IOException, InterruptedException {
		add("roster " + command,
				this.roster.start(command.replace("$URL", this.roster.server().toString()).split(" ")));
	}

	private void loseALock() throws IOException, InterruptedException {
		RosterCommand.Run holder = this.roster.start("lock", "lost", "--ttl", "10s", "--", "sh", "-c",
				"echo started; exec tail -f /dev/null");
		try {
			Awaitility.await("the command under the lock").atMost(BOUND).until(() -> !holder.output().isEmpty());
			run("revoke lost --why hangs --force --json");
			add("roster lock (the lock is lost)", holder);
		}
		finally {
			holder.process().destroy();
		}
	}

	private void claimATask() throws IOException, InterruptedException {
		assertThat(StoredData.claimOwnTask(this.roster.build(), this.server, StoredData.DUE)).containsExactly(true);
		Awaitility.await("the application of the claim")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/locks/" + OwnClaimProgram.LOCK).has("application"));
		add("roster locks --json (a task is claimed)", this.roster.start("locks", "--json"));
	}

	private void runATask() throws IOException, InterruptedException {
		Instant start = Instant.now();
		Http.Answer reported = Http.post(this.server.uri("/api/v1/task-runs"), """
				{"runs":[{"task":"Shop.mail-1","name":"Shop.mail","id":"%1$s","result":"SUCCEEDED","due":"%2$s",
				"start":"%2$s","durationMs":40,"nextDue":"%3$s","application":"shop","owner":"shop-1"}]}"""
			.formatted(StoredData.lease(1), start, start.plus(Duration.ofDays(1))));
		assertThat(reported.status()).as(reported.body()).isEqualTo(204);
		Awaitility.await("the run")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/tasks/Shop.mail-1").has("lastRun"));
		for (String command : List.of("tasks --json", "tasks Shop.mail --json", "tasks --application shop --json",
				"tasks unknown", "tasks forget Shop.mail --why removed")) {
			run(command);
		}
	}

	private void failAHealthCheck() throws IOException, InterruptedException {
		Http.Answer registered = Http.put(this.server.uri("/v1/agent/service/register"), """
				{"ID":"mail-1","Name":"mail","Address":"10.0.0.14","Port":2525,
				"Check":{"CheckID":"mail-ttl","TTL":"1h","Status":"passing"}}""");
		assertThat(registered.status()).as(registered.body()).isEqualTo(200);
		Http.Answer failed = Http.put(this.server.uri("/v1/agent/check/fail/mail-ttl?note=full"), "");
		assertThat(failed.status()).as(failed.body()).isEqualTo(200);
		Awaitility.await("the reason in an event")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/events").findValue("reason") != null);
		Awaitility.await("the finding")
			.atMost(BOUND)
			.until(() -> DataFolder.read(this.server, "/api/v1/service-findings").toString().contains("\"mail\""));
		add("roster events mail --json (a check fails)", this.roster.start("events", "mail", "--json"));
		add("roster status --json (a service is down)", this.roster.start("status", "--json"));
	}

	private void add(String command, RosterCommand.Run run) throws IOException, InterruptedException {
		this.lines.add(command + ReleasedLines.OF + "ends with " + run.exitCode());
		if (command.contains("--json") && !run.output().isBlank()) {
			addFields(command, "$", JsonMapper.shared().readTree(run.output()));
		}
	}

	private void addFields(String command, String path, JsonNode value) {
		if (!value.isNull()) {
			this.lines
				.add(command + ReleasedLines.OF + path + " is " + value.getNodeType().name().toLowerCase(Locale.ROOT));
		}
		if (value.isArray()) {
			value.forEach((element) -> addFields(command, path + "[]", element));
		}
		value.properties().forEach((field) -> addFields(command, path + "." + field.getKey(), field.getValue()));
	}

}
