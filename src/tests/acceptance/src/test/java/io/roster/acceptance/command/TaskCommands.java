package io.roster.acceptance.command;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.roster.command.Run;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static io.roster.acceptance.command.SharedServer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code tasks}, and the tasks in {@code locks} and {@code status}. */
abstract class TaskCommands extends AbstractCommands {

	private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);

	TaskCommands(SharedServer server) {
		super(server);
	}

	@Test
	void aSkipHidesNeitherAFailureNorARunThatHangs() throws Exception {
		report("mail-1", "Shop.mail", "shop", "SUCCEEDED", 9, ",'durationMs':61000");
		report("mail-1", "Shop.mail", "shop", "FAILED", 7,
				",'due':'%s','durationMs':120,'endpoint':'192.0.2.30:80','exception':'java.io.IOException'"
					.formatted(daysAgo(8)));
		// The announcement of a run is a JSON text within the JSON of the lease.
		String announcement = "{'task':'mail-1','name':'Shop.mail','application':'shop','run':'%s','start':'%s'}"
			.formatted(UUID.randomUUID(), daysAgo(6))
			.replace("'", "\\'");
		this.server.queue("mail", "dora", "EXCLUSIVE", "{'roster.run':'%s'}".formatted(announcement));
		report("mail-1", "Shop.mail", "shop", "SKIPPED", 5,
				",'reason':'BUSY','holder':'dora','nextDue':'%s'".formatted(daysAgo(-3)));

		// The start of a running run is shifted by its wait for the lock.
		String running = "\\d{4}-[\\d-]+ [\\d:]+";
		eventually(() -> assertThat(this.roster.rows("tasks", "--application", "shop")).satisfiesExactly(
				(head) -> assertThat(head).isEqualTo("TASK|APPLICATION|LAST RUN|RESULT|DURATION|LAST SUCCESS|NEXT DUE"),
				(row) -> assertThat(row.replaceFirst("since " + running, "since …"))
					.isEqualTo("Shop.mail|shop|%s|skipped, running since …, failed %s|%s|%s".formatted(shown(5),
							shown(7), shown(9), shown(-3)))));
		assertThat(this.roster.rows("tasks", "Shop.mail"))
			.containsSubsequence("Task|Shop.mail of shop", "Id|mail-1", "Last success|" + shown(9),
					"Next due|" + shown(-3), shown(5) + "|carl|skipped: the lock was held by dora",
					"%s|%s|120ms|carl (192.0.2.30:80)|failed: java.io.IOException".formatted(shown(8), shown(7)),
					shown(9) + "|1m 1s|carl|succeeded")
			.anyMatch((row) -> row.matches(running + "\\|[56]d.*\\|dora\\|running"));
		assertThat(this.roster.run("status").out()).contains("Shop.mail of shop: skipped " + shown(5),
				"! The task Shop.mail of shop has failed in its run of " + shown(7));
	}

	@Test
	void aTaskIsForgottenOnlyIfItsNameAndItsLastRunAreCertain() {
		report("sweep-1", "Yard.sweep", "north", "ENDED", 4, ",'nextDue':'%s'".formatted(daysAgo(3)));
		report("sweep-2", "Yard.sweep", "south", "SUCCEEDED", 4, "");
		eventually(() -> assertThat(this.roster.rows("tasks")).contains(
				"Yard.sweep|north|%s|ended|-|%s, overdue".formatted(shown(4), shown(3)),
				"Yard.sweep|south|%1$s|succeeded|%1$s|-".formatted(shown(4))));
		this.roster.run("tasks", "forget", "Yard.sweep").assertFailed(1, "sweep-1, sweep-2");
		this.roster.run("tasks", "forget", "sweep-1", "--last-run", UUID.randomUUID().toString())
			.assertFailed(1, "not the newest run");

		assertThat(this.roster.output("tasks", "forget", "Yard.sweep", "--application", "north", "--why", "is gone"))
			.startsWith("Forgot the task Yard.sweep of north. Its last run: ended " + shown(4));
		eventually(() -> this.roster.run("tasks", "sweep-1").assertFailed(1, "no run of the task sweep-1"));
	}

	@Test
	void aReportedTaskIsRunByHand() throws Exception {
		String instance = UUID.randomUUID().toString();
		poll(instance, "close-1", "Till.close");
		eventually(() -> assertThat(this.roster.rows("tasks", "--application", "till"))
			.anyMatch((row) -> row.startsWith("Till.close|till|-|no run yet|-|")));

		Future<Run> command = CompletableFuture.supplyAsync(
				() -> this.roster.run("tasks", "run", "Till.close", "--why", "is fixed"), Thread::startVirtualThread);
		List<JsonNode> requests = new ArrayList<>();
		eventually(() -> {
			poll(instance, "close-1", "Till.close").forEach(requests::add);
			assertThat(!requests.isEmpty() || command.isDone()).isTrue();
		});
		assertThat(requests).as(() -> command.resultNow().err()).hasSize(1);
		String run = requests.getFirst().path("run").asString();
		this.server.call("POST", "/api/v1/task-requests/%s/acceptance".formatted(run),
				"{'instance':'%s','owner':'till@vm:7','task':'close-1'}".formatted(instance));
		this.server.call("POST", "/api/v1/task-runs",
				"""
						{'runs':[{'task':'close-1','name':'Till.close','application':'till','id':'%s','result':'FAILED',
						'reason':'ROLLED_BACK','start':'%s','durationMs':120,'owner':'till@vm:7/Till.close#1','requestedBy':'ann'}]}"""
					.formatted(run, Instant.now().minusSeconds(5)));

		Run ended = command.get(2, TimeUnit.MINUTES);
		assertThat(ended.out()).as(ended.err())
			.contains("till@vm:7 has accepted the request.",
					"Result after 120ms: failed: its transaction was rolled back");
		assertThat(ended.code()).isOne();
		assertThat(this.roster.rows("tasks", "Till.close"))
			.contains("requested by ann|TIME|120ms|till@vm:7|failed: its transaction was rolled back");
		assertThat(this.roster.rows("events", "till")).contains(
				"TIME|till|task Till.close on till@vm:7 failed: its transaction was rolled back",
				"TIME|till|task Till.close requested, by ann (is fixed)");
	}

	@Test
	void aTaskIsPausedAndResumed() {
		report("wash-1", "Garage.wash", "garage", "SKIPPED", 2, ",'reason':'PAUSED'");
		eventually(() -> assertThat(this.roster.output("tasks", "Garage.wash")).contains("the task was paused"));
		this.server.commandOf("ben")
			.run("tasks", "pause", "Garage.wash", "--why", "no water")
			.assertFailed(1, "operator");

		assertThat(this.roster.output("tasks", "pause", "Garage.wash", "--why", "no water"))
			.startsWith("Paused the task Garage.wash of garage.");
		eventually(() -> assertThat(this.roster.rows("tasks", "Garage.wash"))
			.contains("Paused|since TIME, by ann (no water)"));

		assertThat(this.roster.output("tasks", "resume", "Garage.wash", "--why", "it rains"))
			.startsWith("Resumed the task Garage.wash of garage.");
		eventually(() -> assertThat(this.roster.output("tasks", "Garage.wash")).doesNotContain("Paused"));
		assertThat(this.roster.output("tasks", "resume", "Garage.wash")).contains("is not paused");
		eventually(() -> assertThat(this.roster.rows("events", "garage")).containsExactly("WHEN|NAME|WHAT",
				"TIME|garage|task Garage.wash paused, by ann (no water)",
				"TIME|garage|task Garage.wash resumed, by ann (it rains)"));
	}

	@Test
	void aRunIsStopped() {
		String run = UUID.randomUUID().toString();
		String announcement = "{'task':'pump-1','name':'Well.pump','application':'well','run':'%s','start':'%s'}"
			.formatted(run, Instant.now())
			.replace("'", "\\'");
		this.server.queue("pump", "well@vm:7/Well.pump#1", "EXCLUSIVE", "{'roster.run':'%s'}".formatted(announcement));
		eventually(() -> assertThat(this.roster.output("tasks", "Well.pump")).contains("running"));
		this.roster.run("tasks", "stop", "Well.pump", "--run", UUID.randomUUID().toString())
			.assertFailed(1, "does not hold");

		assertThat(this.roster.rows("tasks", "stop", "Well.pump", "--run", run, "--why", "hangs")).satisfiesExactly(
				(row) -> assertThat(row)
					.isEqualTo("Stopped the run of Well.pump of well that started at TIME on well@vm:7."),
				(row) -> assertThat(row).startsWith("Its lease "),
				(row) -> assertThat(row).contains("not interrupted", "still occupies its scheduler thread"));
		eventually(() -> assertThat(this.roster.rows("events", "well"))
			.contains("TIME|well|task Well.pump stopped, by ann (hangs)"));
	}

	@Test
	void aClaimIsListedApartFromTheLocks() {
		String lock = "task:Depot.count:0123abcd";
		String claim = "Depot.count: last due %s, claimed by depot".formatted(shown(3));
		this.server.queue(lock, daysAgo(3).toString(), "SHARED", "{'roster.application':'depot'}");
		eventually(() -> assertThat(this.roster.rows("locks")).containsSequence("TASK|LAST DUE|STORED AS|APPLICATION",
				"Depot.count|%s|%s|depot".formatted(shown(3), lock)));
		assertThat(this.roster.rows("locks", lock)).startsWith("Scheduled task " + claim)
			.anyMatch((row) -> row.startsWith("claim|" + daysAgo(3)));
		eventually(() -> assertThat(this.roster.run("status").out()).contains(claim));
	}

	/** Plays an instance that reports a nightly task, and returns its requests. */
	private JsonNode poll(String instance, String id, String name) {
		return this.server
			.call("POST", "/api/v1/task-polls",
					"""
							{'instance':'%s','owner':'till@vm:7','application':'till','standingBy':false,
							'tasks':[{'task':'%s','name':'%s','schedule':'0 0 4 * * * UTC','nextDue':'%s','periodMs':86400000}]}"""
						.formatted(instance, id, name, daysAgo(-1)))
			.path("requests");
	}

	private void report(String id, String name, String application, String result, int daysAgo, String more) {
		this.server.call("POST", "/api/v1/task-runs", """
				{'runs':[{'task':'%s','name':'%s','application':'%s','id':'%s','result':'%s','start':'%s',
				'owner':'carl'%s}]}""".formatted(id, name, application, UUID.randomUUID(), result, daysAgo(daysAgo),
				more));
	}

	private static Instant daysAgo(int days) {
		return NOW.minus(Duration.ofDays(days));
	}

	private static String shown(int daysAgo) {
		return Terminal.formatTime(daysAgo(daysAgo));
	}

}
