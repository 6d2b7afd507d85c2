package io.roster.acceptance.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.roster.acceptance.Command;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * No process of a job works while another holder has the lock. {@code roster lock} exits
 * with 0 only if the job has ended with 0 by itself.
 */
@Tag("installed-command")
@TestInstance(Lifecycle.PER_CLASS)
class JobUnderLockIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	/**
	 * Logs its signals, and works until the test creates the file {@code finish}. Each
	 * loop of a job also ends with the folder of its test.
	 */
	private static final String WORKER = """
			trap 'echo TERM >>log' TERM
			trap 'echo INT >>log' INT
			echo $$ >pid
			echo works >>log
			while [ -e worker ] && ! [ -e finish ]; do sleep 0.1; done 2>/dev/null
			echo finished >>log
			""";

	/** Starts a worker that has no parent, session or variable of the job. */
	private static final String DETACHES = "env -i setsid -f sh worker; while [ -e worker ]; do sleep 0.1; done";

	private final List<ProcessHandle> started = new ArrayList<>();

	private Path installation;

	private RunningApplication server;

	private Path folder;

	@BeforeAll
	void install(@TempDir Path temporary) throws IOException, InterruptedException {
		this.folder = temporary;
		this.installation = temporary;
		InstalledCommand.installIn(temporary);
		this.server = RunningApplication.launch("src/server", FreePorts.next(), temporary,
				"roster.embedded.client-port=" + FreePorts.next(),
				"roster.embedded.data-dir=" + temporary.resolve("data"));
		assertThat(run("roster --prepare")).isZero();
		this.started.clear();
		this.server.awaitReady();
	}

	@BeforeEach
	void writeWorker(@TempDir Path temporary) throws IOException {
		this.folder = temporary;
		Files.writeString(temporary.resolve("worker"), WORKER);
	}

	@AfterEach
	void endProcesses() {
		this.started.forEach(ProcessHandle::destroyForcibly);
		this.started.clear();
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

	@Test
	void afterSigtermTheLockIsHeldUntilTheLastProcessHasEnded() throws Exception {
		Process roster = startWorker("roster lock term --ttl 1h -- sh -c '" + DETACHES + "'");
		roster.destroy();
		assertHeldUntilTheWorkerFinishes("term");
		assertThat(exitCode(roster)).isEqualTo(143);
		assertThat(read("log")).isEqualTo("works\nTERM\nfinished\n");
	}

	/** systemd stops a service so. */
	@Test
	void aJobFinishesUnderTheLockIfAllProcessesGetSigterm() throws Exception {
		Process roster = startWorker("roster lock all --ttl 1h -- sh -c 'sh worker; true'");
		// The job and the watchdog have both begun their work.
		until(() -> roster.children().allMatch((child) -> child.children().findAny().isPresent()));
		List<ProcessHandle> children = roster.children().toList();
		roster.destroy();
		children.forEach(ProcessHandle::destroy);
		assertHeldUntilTheWorkerFinishes("all");
		assertThat(exitCode(roster)).isEqualTo(143);
	}

	@Test
	void aJobReadsItsTerminalAndGetsCtrlCOnce() throws Exception {
		Files.writeString(this.folder.resolve("job"), "head -n 1 /dev/tty >typed; exec sh worker");
		Process terminal = startWorker("script -qec 'exec roster lock terminal -- sh job' /dev/null", "secret\n");
		assertThat(read("typed")).isEqualTo("secret\n");
		type(terminal, "\003");
		until(() -> read("log").lines().count() > 1);
		assertThat(isFree("terminal")).isFalse();
		Files.createFile(this.folder.resolve("finish"));
		assertThat(exitCode(terminal)).isEqualTo(130);
		assertThat(read("log")).isEqualTo("works\nINT\nfinished\n");
	}

	@Test
	void aJobGetsTheSignalThatRosterGets() throws Exception {
		Process roster = startWorker("setsid roster lock signal -- sh worker");
		Command.run("kill -s INT " + roster.pid());
		until(() -> read("log").lines().count() > 1);
		Files.createFile(this.folder.resolve("finish"));
		assertThat(exitCode(roster)).isEqualTo(130);
		assertThat(read("log")).isEqualTo("works\nINT\nfinished\n");
	}

	@Test
	void theLockIsHeldUntilTheChildrenOfAKilledCommandEnd() throws Exception {
		Process roster = startWorker("roster lock background --ttl 1h -- sh -c 'sh worker & kill -s KILL $$'");
		assertHeldUntilTheWorkerFinishes("background");
		assertThat(exitCode(roster)).isEqualTo(137);
	}

	@Test
	void aServerOutlivesAJobThatEndsByItself() throws Exception {
		assertThat(exitCode(startWorker("roster lock daemon -- sh -c 'sh worker &'"))).isZero();
		assertThat(workerRuns()).isTrue();
	}

	@Test
	void aLostLockEndsADetachedProcess() throws Exception {
		Process roster = startWorker("roster lock lost --ttl 12s -- sh -c '" + DETACHES + "'");
		assertThat(run("roster revoke lost --why test")).isZero();
		run("roster lock lost -- sh -c 'echo next; cat /proc/%d/stat' >seen".formatted(workerPid()));
		assertThat(read("seen")).as("the worker, for the next holder").matches("next\n(.*\\) Z .*\n)?");
		assertThat(exitCode(roster)).isEqualTo(74);
	}

	@Test
	void aDetachedProcessEndsIfTheGroupOfRosterIsKilled() throws Exception {
		Process roster = startWorker("setsid roster lock killed --ttl 10s -- sh -c '" + DETACHES + "'");
		Command.run("kill -s KILL -- -" + roster.pid());
		until(() -> !workerRuns());
	}

	@Test
	void aJobThatTheWatchdogHasEndedIsNoSuccess() throws Exception {
		Process roster = startWorker("roster lock suspended --ttl 12s -- sh worker");
		Command.suspend(roster.pid(), () -> {
			until(() -> read("log").contains("TERM") || !workerRuns());
			assertThat(this.folder.resolve("worker").toFile().delete()).isTrue();
			until(() -> !workerRuns());
		});
		assertThat(exitCode(roster)).isEqualTo(74);
	}

	@Test
	void aJobDoesNotRunWithoutItsWatchdog() throws Exception {
		Process roster = startWorker("roster lock unguarded --ttl 10s -- sh worker");
		long worker = workerPid();
		roster.children().filter((child) -> child.pid() != worker).forEach(ProcessHandle::destroyForcibly);
		assertThat(exitCode(roster)).isEqualTo(74);
		assertThat(workerRuns()).isFalse();
	}

	@Test
	void aJobGetsTheEnvironmentOfItsCaller() throws Exception {
		Files.writeString(this.folder.resolve("job"),
				"""
						set -- folder=/data options=--dry-run spring.profiles.active=prod 'DB-HOST=a "b"
						c=ü' empty= latin="$(printf '\\374')" large="$(printf %0120000d 0)" IFS=: PWD=/gone LC_ALL= \\
						  'JAVA_TOOL_OPTIONS=-XX:+UseG1GC -Dfile.encoding=ISO-8859-1'
						env "$@" env -0 | sort -z >expected
						env "$@" roster lock environment -- env -0 | grep -azvE '^ROSTER_(LOCK|FENCING_TOKEN|JOB_[0-9]+)=' | sort -z >actual
						""");
		assertThat(run("sh job")).isZero();
		assertThat(read("actual").split("\0")).as(read("output")).containsExactly(read("expected").split("\0"));
	}

	@Test
	void aJobReadsAProcessSubstitution() throws Exception {
		assertThat(run("bash -c 'roster lock pipe -- cat <(echo hello)'")).isZero();
		assertThat(read("output")).isEqualTo("hello\n");
	}

	@Test
	void aKeptLockIsNotWaitedFor() throws Exception {
		String job = "roster lock kept --ttl 1h --keep 1h -- sh -c 'echo runs >>log'";
		assertThat(run(job)).isZero();
		assertThat(run(job)).isEqualTo(75);
		assertThat(read("log")).isEqualTo("runs\n");
	}

	private void assertHeldUntilTheWorkerFinishes(String lock) throws Exception {
		until(() -> read("output").contains("roster: holds the lock until these processes end")
				|| !this.started.get(0).isAlive());
		assertThat(isFree(lock)).as("free while the worker runs").isFalse();
		Files.createFile(this.folder.resolve("finish"));
		until(() -> !this.started.get(0).isAlive());
		assertThat(read("log")).endsWith("finished\n");
		until(() -> isFree(lock));
	}

	/** Takes a free lock. */
	private boolean isFree(String lock) {
		Http.Answer answer = Http.post(this.server.uri("/api/v1/locks/" + lock + "/leases"),
				"{\"owner\":\"next\",\"ttl\":\"1h\",\"wait\":\"0s\"}");
		assertThat(answer.status()).as(answer.body()).isIn(201, 409);
		return answer.is(201);
	}

	private Process startWorker(String command) throws IOException {
		return startWorker(command, "");
	}

	private Process startWorker(String command, String input) throws IOException {
		Process process = start(command);
		type(process, input);
		until(() -> read("log").contains("works"));
		ProcessHandle.of(workerPid()).ifPresent(this.started::add);
		return process;
	}

	/** A build in the background ignores SIGINT, and its children would inherit that. */
	private Process start(String command) throws IOException {
		ProcessBuilder builder = new ProcessBuilder("env", "--default-signal", "sh", "-c", "exec " + command)
			.directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(this.folder.resolve("output").toFile()));
		Map<String, String> environment = builder.environment();
		environment.keySet().removeIf((name) -> name.startsWith("ROSTER_"));
		environment.putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "ROSTER_URL",
				this.server.uri("").toString(), "ROSTER_CACHE", this.installation.resolve("cache").toString(), "PATH",
				this.installation + ":" + System.getenv("PATH")));
		Process process = builder.start();
		this.started.add(process.toHandle());
		return process;
	}

	private int run(String command) throws IOException, InterruptedException {
		return exitCode(start(command));
	}

	private int exitCode(Process process) throws IOException, InterruptedException {
		assertThat(process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).as(read("output")).isTrue();
		return process.exitValue();
	}

	private long workerPid() throws IOException {
		return Long.parseLong(read("pid").strip());
	}

	private boolean workerRuns() throws IOException {
		Path stat = Path.of("/proc/" + workerPid() + "/stat");
		try {
			return !Files.readString(stat).contains(") Z ");
		}
		catch (IOException ex) {
			return false;
		}
	}

	private String read(String name) throws IOException {
		Path file = this.folder.resolve(name);
		return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
	}

	private static void type(Process process, String text) throws IOException {
		process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
		process.getOutputStream().flush();
	}

	private static void until(Callable<Boolean> condition) {
		await().atMost(BOUND).pollInterval(Duration.ofMillis(50)).until(condition);
	}

}
