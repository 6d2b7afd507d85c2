package io.roster.command.tasks;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.roster.command.Run;
import io.roster.command.StubServer;
import io.roster.command.terminal.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class TasksCommandTests {

	private static final String ALL = "GET /lock-service/tasks?reported=true";

	private static final String BY_NAME = ALL + "&name=Shop.mail&runs=true";

	private static final String SKIPPED = """
			{'id':'r4','result':'SKIPPED','start':'2020-01-04T04:00:00Z','owner':'bob','reason':'BUSY','holder':'ann'}""";

	private static final String RUNNING = "{'id':'r3','result':'RUNNING','start':'2020-01-03T04:00:00Z','owner':'ann'}";

	private static final String FAILED = """
			{'id':'r2','result':'FAILED','due':'2020-01-02T04:00:00Z','start':'2020-01-02T04:00:00Z','durationMs':120,
			'owner':'ann','endpoint':'10.0.0.1:80','exception':'java.io.IOException'}""";

	private static final String SUCCEEDED = """
			{'id':'r1','result':'SUCCEEDED','start':'2020-01-01T04:00:00Z','durationMs':61000,'owner':'ann'}""";

	private static final String MAIL = """
			{'id':'mail-1','name':'Shop.mail','application':'shop','lastRun':%s,'runningSince':'2020-01-03T04:00:00Z',
			'failure':%s,'lastSuccess':%s,'nextDue':'2020-01-05T04:00:00Z','overdue':false,'runs':[%s]}"""
		.formatted(SKIPPED, FAILED, SUCCEEDED, String.join(",", SKIPPED, RUNNING, FAILED, SUCCEEDED));

	private static final String SHEDLOCK = """
			{'id':'report-2','name':'report\\u001b','nextDue':'2020-01-02T04:00:00Z','overdue':true,
			'lastRun':{'id':'s1','result':'ENDED','start':'2020-01-01T04:00:00Z','durationMs':5,'owner':'ann'}}""";

	@RegisterExtension
	final StubServer server = new StubServer();

	@Test
	void aSkipHidesNeitherAFailureNorARunThatHangs() {
		this.server.answer(ALL, "{'tasks':[%s,%s]}".formatted(MAIL, SHEDLOCK));
		assertThat(cells(this.server.run("tasks"))).containsExactly(
				"TASK|APPLICATION|LAST RUN|RESULT|DURATION|LAST SUCCESS|NEXT DUE",
				"Shop.mail|shop|%s|skipped, running since %s, failed %s|%s|%s".formatted(day(4), day(3), day(2), day(1),
						day(5)),
				"report\\u001b|%s|ended|5ms|-|%s, overdue".formatted(day(1), day(2)));
	}

	@Test
	void anUnknownTaskFailsButAnEmptyListDoesNot() {
		this.server.answer(ALL, "{'tasks':[]}");
		this.server.answer(BY_NAME, "{'tasks':[]}");
		assertThat(this.server.run("tasks").lines()).containsExactly("No run of a task is recorded.");
		this.server.run("tasks", "Shop.mail").assertFailed(1, "no run of the task Shop.mail");
	}

	@Test
	void staleDataDoesNotSayThatATaskIsUnknown() {
		this.server.answer(BY_NAME, 200, "{\"tasks\":[]}".getBytes(StandardCharsets.UTF_8),
				Map.of("Roster-Stale", "true"));
		this.server.run("tasks", "Shop.mail").assertFailed(69, "ZooKeeper does not answer");
	}

	@Test
	void anOldServerIsNamedAsTheCause() {
		this.server.answer(ALL, 404, "{'type':'urn:roster:problem:not-found'}");
		this.server.run("tasks").assertFailed(1, "lock-service are not older");
	}

	@Test
	void aTaskIsForgottenOnlyWithTheRunThatWasRead() {
		this.server.answer(ALL + "&application=shop&name=Shop.mail&runs=true", "{'tasks':[%s]}".formatted(MAIL));
		this.server.answer("DELETE /lock-service/tasks/mail-1?lastRun=r4&reason=is%20gone", 204, "");
		this.server.answer("DELETE /lock-service/tasks/mail-1?lastRun=r2", 412, "{'detail':'It has run again.'}");
		assertThat(this.server.run("tasks", "forget", "Shop.mail", "--application", "shop", "--why", "is gone").lines())
			.singleElement()
			.asString()
			.startsWith("Forgot the task Shop.mail of shop.");
		this.server.run("tasks", "forget", "Shop.mail", "--application", "shop", "--last-run", "r2")
			.assertFailed(1, "It has run again.");
	}

	@Test
	void aTaskWithoutARunIsListedWithItsPauseOrItsMiss() {
		String tasks = """
				{'tasks':[{'id':'a','name':'Shop.mail','reported':true,
				'pause':{'by':'ann','reason':'bank\\u001b','at':'2020-01-01T04:00:00Z'}},
				{'id':'b','name':'Shop.mail','reported':true,'runs':[],
				'missed':{'since':'2020-01-02T04:00:00Z','cause':'NOT_STARTED'}}]}""";
		this.server.answer(ALL, tasks);
		this.server.answer(BY_NAME, tasks);
		assertThat(cells(this.server.run("tasks"))).endsWith("Shop.mail|-|no run yet, paused|-|-",
				"Shop.mail|-|no run yet, missed|-|-");
		assertThat(cells(this.server.run("tasks", "Shop.mail"))).containsSubsequence(
				"Paused|since %s, by ann (bank\\u001b)".formatted(day(1)), "No run is recorded yet.",
				"Missed|no success since %s, because no instance starts it".formatted(day(2)));
	}

	@Test
	void theRunsNameTheProcessTheRequesterAndAnOlderFailure() {
		this.server.answer(BY_NAME, """
				{'tasks':[{'id':'a','name':'Shop.mail','failure':%s,'runs':[
				{'id':'r4','result':'SKIPPED','start':'2020-01-04T04:00:00Z','requestedBy':'ann','reason':'BUSY',
				'owner':'shop@vm:7/Shop.mail#3','endpoint':'vm:80','holder':'shop@vm:8/Shop.mail#1'}]}]}"""
			.formatted(FAILED));
		assertThat(cells(this.server.run("tasks", "Shop.mail"))).endsWith(
				"requested by ann|%s|shop@vm:7 (vm:80)|skipped: the lock was held by shop@vm:8".formatted(day(4)),
				"%1$s|%1$s|120ms|ann (10.0.0.1:80)|failed: java.io.IOException".formatted(day(2)));
	}

	@Test
	void aTaskMayHaveTheNameOfACommand() {
		this.server.answer(ALL + "&name=run&runs=true", "{'tasks':[{'id':'run-1','name':'run'}]}");
		this.server.answer("PUT /lock-service/tasks/run-1/pause", "{}");
		assertThat(cells(this.server.run("tasks", "--", "run"))).startsWith("Task|run");
		assertThat(this.server.run("tasks", "pause", "run", "--why", "test").out()).startsWith("Paused the task run.");
		this.server.run("tasks", "run").assertFailed(64, "TASK");
	}

	@Test
	void anAmbiguousNameOrAPauseWithoutAReasonChangesNothing() {
		this.server.answer(BY_NAME, "{'tasks':[{'id':'a','name':'Shop.mail'},{'id':'b','name':'Shop.mail'}]}");
		for (String action : List.of("run", "resume", "stop")) {
			this.server.run("tasks", action, "Shop.mail").assertFailed(1, "--application", "a, b");
		}
		this.server.run("tasks", "pause", "Shop.mail", "--why", "test").assertFailed(1, "a, b");
		this.server.run("tasks", "pause", "a").assertFailed(64, "--why");
		assertThat(this.server.calls()).containsOnly(BY_NAME);
	}

	private static List<String> cells(Run run) {
		return run.lines().stream().map((line) -> line.replaceAll(" {2,}", "|")).toList();
	}

	private static String day(int day) {
		return Terminal.formatTime("2020-01-0%dT04:00:00Z".formatted(day));
	}

}
