package io.roster.command.tasks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.command.Roster;
import io.roster.command.Run;
import io.roster.command.StubServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class RequestedRunTests {

	private static final String FIND = "GET /lock-service/tasks?reported=true&name=Shop.mail&runs=true";

	private static final String REQUEST = "POST /lock-service/tasks/mail-1/runs";

	private static final String FOLLOW = "GET /lock-service/tasks/mail-1";

	@RegisterExtension
	final StubServer server = new StubServer();

	@RegisterExtension
	final StubServer other = new StubServer();

	@BeforeEach
	void prepare() {
		for (StubServer each : List.of(this.server, this.other)) {
			each.answer("GET /config", "{}");
			each.answer(FIND, "{'tasks':[{'id':'mail-1','name':'Shop.mail','application':'shop'}]}");
			each.answer(REQUEST, 202, "{'run':'r1','owner':'shop@vm:7'}");
		}
	}

	@ParameterizedTest
	@CsvSource({ "SUCCEEDED,0", "FAILED,1", "LOST,74", "SKIPPED,75" })
	void theExitCodeIsTheResultOfTheRequestedRun(String result, int code) {
		answerRun(result);
		Run run = this.server.run("tasks", "run", "Shop.mail");
		assertThat(run.code()).as(run.err()).isEqualTo(code);
		assertThat(run.out()).containsIgnoringCase("Result after 5ms: " + result);
	}

	@Test
	void jsonHasOnlyTheRun() throws Exception {
		answerRun("SUCCEEDED");
		this.server.answer(REQUEST + "?reason=is%20fixed", 202, "{'run':'r1'}");
		assertThat(this.server.run("tasks", "run", "Shop.mail", "--json", "--why", "is fixed").json())
			.containsEntry("id", "r1")
			.containsEntry("result", "SUCCEEDED");
		assertThat(this.server.calls()).doesNotContain(REQUEST);
	}

	@Test
	void theRunIsFollowedThroughAnOutage() {
		answerInTurn(() -> this.server.answer(FOLLOW, 404, "{}"), () -> this.server.hangUp(FOLLOW),
				() -> this.server.hangUp(FOLLOW), () -> this.server.answer(FOLLOW, 503, "{}"),
				() -> answerRun("SUCCEEDED"));
		assertThat(this.server.run("tasks", "run", "Shop.mail").lines()).endsWith("Result after 5ms: succeeded");
		assertThat(this.server.calls()).containsOnlyOnce(REQUEST);
	}

	@Test
	void patienceDoesNotLimitARunThatIsListed() {
		answerInTurn(() -> answerRun("RUNNING"), () -> answerRun("SUCCEEDED"));
		assertThat(this.server.run("tasks", "run", "Shop.mail", "--patience", "0s").code()).isZero();
	}

	@Test
	void aRunThatNeverAppearsHasAnUnknownResult() {
		this.server.answer(FOLLOW, "{'id':'mail-1','name':'Shop.mail'}");
		this.server.run("tasks", "run", "Shop.mail", "--patience", "0s")
			.assertFailed(69, "the result of the run r1 is not known", "not listed", "roster tasks mail-1");
	}

	@Test
	void aRequestThatMayHaveArrivedIsNotSentAgain() {
		String[] arguments = { "--url", this.server.url() + "," + this.other.url(), "tasks", "run", "Shop.mail" };
		this.server.hangUp(REQUEST);
		this.other.hangUp(REQUEST);
		Run.of(arguments).assertFailed(69, "not known");
		this.server.answer(REQUEST, 503, "{'detail':'No answer.'}");
		this.other.answer(REQUEST, 503, "{'detail':'No answer.'}");
		Run.of(arguments).assertFailed(69, "whether the task runs is not known: No answer.");
		assertThat(Stream.concat(this.server.calls().stream(), this.other.calls().stream())).filteredOn(REQUEST::equals)
			.hasSize(2);
	}

	@Test
	void aRequestThatNoInstanceAcceptsFails() {
		this.server.answer(REQUEST, 409, "{'detail':'No instance has accepted the request.'}");
		this.server.run("tasks", "run", "Shop.mail").assertFailed(1, "No instance has accepted");
		assertThat(this.server.calls()).doesNotContain(FOLLOW);
	}

	@Test
	@Tag("slow")
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot send this signal")
	void aSignalSaysThatTheRunContinues(@TempDir Path folder) throws Exception {
		CountDownLatch followed = new CountDownLatch(1);
		answerRun("RUNNING");
		this.server.onCall(FOLLOW, followed::countDown);
		Path output = folder.resolve("output");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
				System.getProperty("java.class.path"), Roster.class.getName(), "--url", this.server.url(), "tasks",
				"run", "Shop.mail")
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(followed.await(2, TimeUnit.MINUTES)).isTrue();
			process.destroy();
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).isNotZero();
			assertThat(Files.readString(output)).contains("the run continues. See: roster tasks mail-1");
		}
		finally {
			process.destroyForcibly();
		}
	}

	private void answerRun(String result) {
		this.server.answer(FOLLOW, """
				{'id':'mail-1','name':'Shop.mail','runs':[{'id':'r2','result':'SKIPPED','start':'2020-01-02T04:00:00Z'},
				{'id':'r1','result':'%s','start':'2020-01-01T04:00:00Z','durationMs':5}]}""".formatted(result));
	}

	private void answerInTurn(Runnable... answers) {
		Iterator<Runnable> remaining = List.of(answers).iterator();
		this.server.onCall(FOLLOW, () -> remaining.next().run());
	}

}
