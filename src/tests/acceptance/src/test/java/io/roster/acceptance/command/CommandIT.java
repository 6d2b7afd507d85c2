package io.roster.acceptance.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.roster.acceptance.Command;
import io.roster.acceptance.Http;
import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The command {@code roster} as the packages install it, against a {@code roster.jar}.
 * These tests need the start script, signals or a second server.
 */
@Tag("installed-command")
@TestInstance(Lifecycle.PER_CLASS)
class CommandIT {

	private static final Duration BOUND = Duration.ofMinutes(1);

	private Path folder;

	private RunningApplication server;

	private Path program;

	@BeforeAll
	void install(@TempDir Path temporary) throws IOException, InterruptedException {
		this.folder = temporary;
		this.program = InstalledCommand.installIn(temporary);
		this.server = RunningApplication
			.launch("src/server", FreePorts.next(), this.folder, "roster.embedded.client-port=" + FreePorts.next(),
					"roster.embedded.data-dir=" + this.folder.resolve("data"))
			.awaitReady();
		assertThat(roster("--prepare")).isEqualTo(new Answer(0, "", ""));
	}

	@AfterAll
	void stop() {
		this.server.close();
	}

	@Test
	void anOlderJavaIsNamed(@TempDir Path home) throws Exception {
		Path java = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("java"), "exit 99");
		assertThat(java.toFile().setExecutable(true)).isTrue();
		Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21.0.8\"\n");
		Answer answer = run(Path.of("/usr/bin/env"), "JAVA_HOME=" + home, this.program.toString(), "--version");
		assertThat(answer.code()).isEqualTo(1);
		assertThat(answer.errors()).contains("needs Java 25 or newer", java.toString());
	}

	@Test
	void theNameThatTheListShowsFindsTheLock() throws Exception {
		Process holder = start("lock", "job/cart/daily", "--", "sleep", "1000");
		try {
			await().atMost(BOUND).untilAsserted(() -> assertThat(roster("locks").output()).contains("job/cart/daily"));
			assertThat(roster("locks", "job/cart/daily").output()).contains("holds");
			assertThat(roster("revoke", "job/cart/daily", "--why", "a test").code()).isZero();
			assertThat(holder.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			assertThat(holder.exitValue()).isEqualTo(74);
		}
		finally {
			holder.destroy();
		}
	}

	@Test
	void aCommandRunsWhileItsLockIsHeld() throws Exception {
		Answer answer = roster("lock", "invoices/订单", "--wait", "0s", "--", "sh", "-c",
				"echo \"$ROSTER_LOCK $ROSTER_FENCING_TOKEN $0 [${LC_ALL-unset}]\"; exit 7", "你好");
		assertThat(answer.output()).matches("invoices/订单 \\d+ 你好 \\[C]\n");
		assertThat(answer.code()).isEqualTo(7);
		assertThat(roster("lock", "invoices", "--", "no-such-command").code()).isEqualTo(127);
	}

	@Test
	void aCommandDoesNotRunIfItsLockIsNotFree() throws Exception {
		Job job = job("taken", "30s");
		assertThat(roster("lock", "taken", "--wait", "0s", "--", "echo", "runs")).satisfies((refused) -> {
			assertThat(refused.code()).isEqualTo(75);
			assertThat(refused.output()).isEmpty();
		});
		assertThat(roster("locks", "taken").output()).contains("holds");
		assertThat(roster("revoke", "taken", "--why", "a test").code()).isZero();
		assertThat(job.end()).isEqualTo(74);
		assertThat(job.isRunning()).isFalse();
		assertThat(roster("lock", "taken", "--wait", "0s", "--", "true").code()).isZero();
	}

	/** Otherwise others would wait for its TTL. */
	@Test
	void aStoppedWaiterLeavesTheQueue() throws Exception {
		Job holder = job("queue", "1h");
		Process waiter = start("lock", "queue", "--ttl", "1h", "--", "true");
		await().atMost(BOUND).untilAsserted(() -> assertThat(roster("locks", "queue").output()).contains("waits"));
		waiter.destroy();
		assertThat(waiter.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
		holder.signal("TERM");
		holder.end();
		assertThat(roster("lock", "queue", "--wait", "0s", "--", "echo", "@runs").output()).isEqualTo("@runs\n");
	}

	/** What a job has started ends with it, and before anybody else has the lock. */
	@Test
	void aJobEndsIfItsCommandIsKilledOrSuspended() throws Exception {
		Job killed = job("killed", "10s");
		killed.signal("KILL");
		assertThat(roster("lock", "killed", "--", "true").code()).isZero();
		assertThat(killed.isRunning()).isFalse();
		Job suspended = job("suspended", "10s");
		suspended.signal("STOP");
		assertThat(roster("lock", "suspended", "--", "true").code()).isZero();
		assertThat(suspended.isRunning()).isFalse();
		suspended.signal("CONT");
		suspended.end();
	}

	@Test
	void aStopEndsTheJobAndFreesTheLock() throws Exception {
		Job stopped = job("stopped", "1h");
		stopped.signal("TERM");
		assertThat(stopped.end()).isEqualTo(143);
		assertThat(stopped.isRunning()).isFalse();
		assertThat(roster("lock", "stopped", "--wait", "0s", "--", "true").code()).isZero();
	}

	@Test
	void aBackupIsRestoredIntoANewEnsemble(@TempDir Path empty) throws Exception {
		String tokenOf = "echo $ROSTER_FENCING_TOKEN";
		Path backup = this.folder.resolve("backup");
		assertThat(roster("config", "set", "billing", "rate", "3").code()).isZero();
		assertThat(roster("backup", backup.toString()).output()).startsWith("Saved ");
		long before = Long.parseLong(roster("lock", "tokens", "--", "sh", "-c", tokenOf).output().strip());
		try (RunningApplication other = RunningApplication
			.launch("src/server", FreePorts.next(), empty, "roster.embedded.client-port=" + FreePorts.next(),
					"roster.embedded.data-dir=" + empty.resolve("data"))
			.awaitReady()) {
			String url = "--url=" + other.uri("");
			assertThat(roster("restore", url, backup.toString())).satisfies((asks) -> {
				assertThat(asks.errors()).contains("Type yes");
				assertThat(asks.code()).isEqualTo(1);
			});
			assertThat(roster("restore", url, "--dry-run", backup.toString()).output())
				.contains("fencing tokens would be raised", "/config/billing/rate");
			assertThat(roster("config", "get", url, "billing", "rate").code()).isEqualTo(1);
			Job held = job("held", "10s", url);
			assertThat(roster("restore", url, "--yes", backup.toString()).code()).isZero();
			assertThat(roster("config", "get", url, "billing", "rate").output()).isEqualTo("3\n");
			assertThat(roster("lock", url, "tokens", "--", "sh", "-c", tokenOf).output())
				.satisfies((token) -> assertThat(Long.parseLong(token.strip())).isGreaterThan(before));
			assertThat(roster("restore", url, "--dry-run", backup.toString()).output()).doesNotContain("created");
			assertThat(held.isRunning()).isTrue();
			held.signal("TERM");
			assertThat(held.end()).isEqualTo(143);
		}
	}

	@Test
	void onlyItsOwnerMayReadABackupFromTheStandardInput(@TempDir Path temporary) throws Exception {
		Path script = Files.writeString(this.folder.resolve("piped"),
				"#!/bin/sh\numask 022\n_JAVA_OPTIONS=-Djava.io.tmpdir=" + temporary + " exec " + this.program
						+ " \"$@\"\n");
		assertThat(script.toFile().setExecutable(true)).isTrue();
		Process restore = start(script, "restore", "-", "--dry-run");
		try (OutputStream input = restore.getOutputStream()) {
			input.write('Z');
			input.flush();
			await().atMost(BOUND).untilAsserted(() -> {
				try (Stream<Path> files = Files.list(temporary)) {
					assertThat(files).singleElement().satisfies((file) -> {
						assertThat(file).hasContent("Z");
						assertThat(Files.getPosixFilePermissions(file))
							.isEqualTo(PosixFilePermissions.fromString("rw-------"));
					});
				}
			});
		}
		assertThat(restore.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
		assertThat(temporary).isEmptyDirectory();
	}

	/** As on a full disk. */
	@Test
	void anOldBackupStaysIfTheNewOneCannotBeWritten() throws Exception {
		Http.Answer large = Http.post(this.server.uri("/api/v1/znodes"),
				"{\"path\":\"/large\",\"data\":\"" + "x".repeat(900_000) + "\"}");
		assertThat(large.status()).as(large.body()).isEqualTo(201);
		Path backup = Files.writeString(this.folder.resolve("old"), "old");
		Path limited = Files.writeString(this.folder.resolve("limited"),
				"#!/bin/sh\nulimit -f 800\nexec " + this.program + " \"$@\"\n");
		assertThat(limited.toFile().setExecutable(true)).isTrue();
		Answer answer = run(limited, "backup", backup.toString());
		assertThat(answer.code()).isEqualTo(1);
		assertThat(answer.errors()).contains("cannot be written");
		assertThat(backup).hasContent("old");
		assertThat(this.folder).isDirectoryNotContaining("glob:**.part");
		assertThat(roster("backup", backup.toString()).code()).isZero();
		assertThat(backup).content(StandardCharsets.ISO_8859_1).startsWith("ZKSN");
	}

	@Test
	void theLockCommandLoadsItsClassesFromTheClassArchive() throws Exception {
		Path loaded = this.folder.resolve("loaded");
		Path logging = Files.writeString(this.folder.resolve("logging"),
				"#!/bin/sh\n_JAVA_OPTIONS=-Xlog:class+load:file=" + loaded + " exec " + this.program + " \"$@\"\n");
		assertThat(logging.toFile().setExecutable(true)).isTrue();
		assertThat(run(logging, "lock", "archived", "--", "true").code()).isZero();
		assertThat(loaded).content()
			.contains("io.roster.locks.client.HeldLock source: shared objects file",
					"io.roster.command.job.GuardedProcess source: shared objects file",
					"picocli.CommandLine$Model$CommandSpec source: shared objects file");
	}

	@Test
	void invalidArgumentsGetAHintAndAnUnreachableServerFails() throws Exception {
		assertThat(roster("servces")).satisfies((wrong) -> {
			assertThat(wrong.code()).isEqualTo(64);
			assertThat(wrong.errors()).contains("Did you mean: roster services");
		});
		assertThat(roster("lock", "a", "ls", "--all").errors()).contains("LOCK -- COMMAND");
		assertThat(roster("lock", "a", "--ttl", "soon", "--", "ls").errors()).contains("'soon' is not a duration");
		assertThat(roster("services", "--url", "http://127.0.0.1:" + FreePorts.next()).code()).isEqualTo(69);
		assertThat(roster("status", "--url", "http://127.0.0.1:" + FreePorts.next()).code()).isEqualTo(2);
	}

	/** Starts a command that runs until it is ended. */
	private Job job(String lock, String ttl) throws IOException {
		return job(lock, ttl, "--url=" + this.server.uri(""));
	}

	private Job job(String lock, String ttl, String url) throws IOException {
		Path pids = this.folder.resolve(lock + ".pid");
		Process process = start("lock", url, lock, "--ttl", ttl, "--", "sh", "-c",
				"timeout 1000 sleep 1000 & echo \"$$ $!\" > " + pids + "; wait");
		await().atMost(BOUND).until(() -> Files.exists(pids) && Files.readString(pids).endsWith("\n"));
		return new Job(process,
				List.of(Files.readString(pids).strip().split(" ")).stream().map(Long::valueOf).toList());
	}

	private Process start(String... arguments) throws IOException {
		return start(this.program, arguments);
	}

	private Process start(Path program, String... arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(program.toString()));
		command.addAll(List.of(arguments));
		ProcessBuilder builder = new ProcessBuilder(command);
		builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
		builder.environment().put("ROSTER_URL", this.server.uri("").toString());
		builder.environment().put("ROSTER_CACHE", this.folder.resolve("cache").toString());
		// As in cron.
		builder.environment().put("LC_ALL", "C");
		return builder.redirectError(this.folder.resolve("errors").toFile()).start();
	}

	private Answer roster(String... arguments) throws IOException, InterruptedException {
		return run(this.program, arguments);
	}

	private Answer run(Path program, String... arguments) throws IOException, InterruptedException {
		Process process = start(program, arguments);
		process.getOutputStream().close();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
		return new Answer(process.exitValue(), output, Files.readString(this.folder.resolve("errors")));
	}

	private record Answer(int code, String output, String errors) {
	}

	private record Job(Process command, List<Long> pids) {

		void signal(String signal) throws IOException {
			Command.run("kill -s " + signal + " " + this.command.pid());
		}

		int end() throws InterruptedException {
			assertThat(this.command.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			return this.command.exitValue();
		}

		boolean isRunning() {
			return this.pids.stream().anyMatch(Job::isRunning);
		}

		/** One that has ended stays in the list for a moment. */
		private static boolean isRunning(long pid) {
			try {
				return !Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") Z ");
			}
			catch (IOException ex) {
				return false;
			}
		}

	}

}
