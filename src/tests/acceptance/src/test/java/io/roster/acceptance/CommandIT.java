package io.roster.acceptance;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.console.DemoLocks;
import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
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
 */
@Tag("faults")
@TestInstance(Lifecycle.PER_CLASS)
class CommandIT {

	private static final Duration BOUND = Duration.ofMinutes(1);

	private final int zooKeeperPort = FreePorts.next();

	private Path folder;

	private RunningApplication server;

	private Path program;

	@BeforeAll
	void install(@TempDir Path temporary) throws IOException, InterruptedException {
		this.folder = temporary;
		this.program = installIn(temporary);
		this.server = RunningApplication
			.launch("src/server", FreePorts.next(), this.folder, "roster.embedded.client-port=" + this.zooKeeperPort,
					"roster.embedded.data-dir=" + this.folder.resolve("data"))
			.awaitReady();
		assertThat(roster("--prepare")).isEqualTo(new Answer(0, "", ""));
	}

	/** Gives the path of the command. */
	static Path installIn(Path folder) throws IOException {
		Path command = Repository.root().resolve("src/command");
		Path program = Files.copy(command.resolve("src/main/scripts/roster"), folder.resolve("roster"));
		assertThat(program.toFile().setExecutable(true)).isTrue();
		Files.copy(command.resolve("target/roster-command.jar"), folder.resolve("roster-command.jar"));
		return program;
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
	void anInstanceIsTakenOutOfServiceAndPutBack() throws Exception {
		for (String address : List.of("10.1.2.3", "fd00::3")) {
			Http.Answer answer = Http.post(this.server.uri("/api/v1/services/单车/instances"),
					"{\"address\":\"" + address + "\",\"port\":9001,\"ttl\":\"10m\"}");
			assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		}
		assertThat(roster("services").output()).containsPattern("单车 +2 +2");
		assertThat(roster("services", "单车").output()).contains("10.1.2.3:9001", "[fd00::3]:9001");
		assertThat(roster("drain", "单车", "9.9.9.9")).satisfies((refused) -> {
			assertThat(refused.code()).isEqualTo(1);
			assertThat(refused.errors()).contains("10.1.2.3:9001, [fd00::3]:9001");
		});
		assertThat(roster("drain", "单车", "[fd00::3]:9001", "--why", "新磁盘").code()).isZero();
		await().atMost(BOUND).untilAsserted(() -> assertThat(roster("status")).satisfies((status) -> {
			assertThat(status.output()).contains("! 单车 [fd00::3]:9001 is DRAINING", "(新磁盘)");
			assertThat(status.code()).isEqualTo(1);
		}));
		assertThat(roster("undrain", "单车", "fd00::3").output()).contains("is UP");
		await().atMost(BOUND).untilAsserted(() -> assertThat(roster("status").output()).doesNotContain("DRAINING"));
	}

	@Test
	void aHostIsDrainedUnlessItHasTheLastInstanceOfAService() throws Exception {
		List<URI> registered = List.of(register("trams", "10.9.0.1"), register("trams", "10.9.0.10"),
				register("ferries", "10.9.0.1"));
		try {
			assertThat(roster("services", "--host", "10.9.0.1").output()).contains("trams", "ferries")
				.doesNotContain("10.9.0.10");
			assertThat(roster("drain", "--host", "10.9.0.1")).satisfies((refused) -> {
				assertThat(refused.code()).isEqualTo(1);
				assertThat(refused.errors()).contains("no usable instance: ferries.");
			});
			assertThat(roster("drain", "--host", "10.9.0.1", "--force", "--why", "patch day").output())
				.contains("Set 2 of 2 instances on 10.9.0.1 to DRAINING.");
			assertThat(roster("undrain", "--host", "10.9.0.1").output()).contains("Set 2 of 2 instances");
			assertThat(roster("events", "trams").output()).contains("set to DRAINING", "(patch day)");
		}
		finally {
			registered.forEach(Http::delete);
		}
	}

	private URI register(String service, String address) {
		String instances = "/api/v1/services/" + service + "/instances";
		Http.Answer answer = Http.post(this.server.uri(instances),
				"{\"address\":\"" + address + "\",\"port\":9001,\"ttl\":\"10m\"}");
		assertThat(answer.status()).as(answer.body()).isEqualTo(201);
		return this.server.uri(instances + "/" + answer.json().path("id").asString());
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
	void aPropertyIsWrittenOnceItsChangeIsShown() throws Exception {
		assertThat(roster("config", "set", "订单", "ride.price", "3 €", "--dry-run").output())
			.isEqualTo("+ ride.price=3 €\n");
		assertThat(roster("config", "get", "订单", "ride.price").code()).isEqualTo(1);
		assertThat(roster("config", "set", "订单", "ride.price", "3 €").output()).contains("Written");
		assertThat(roster("config", "set", "订单", "ride.price", "4 €", "--why", "dearer").output())
			.startsWith("- ride.price=3 €\n+ ride.price=4 €\n");
		assertThat(roster("config", "history", "订单", "ride.price").output()).containsSubsequence("4 €", "dearer",
				"3 €");
		assertThat(roster("config", "revert", "订单", "ride.price").code()).isZero();
		assertThat(roster("config", "get", "订单", "ride.price").output()).isEqualTo("3 €\n");
		assertThat(roster("config", "unset", "订单", "ride.price").output()).startsWith("- ride.price=3 €\n");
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

	@Test
	void aClientOfZooKeeperIsRemovedByTheNameThatTheQueueShows() throws Exception {
		try (CuratorFramework client = CuratorFrameworkFactory.newClient("127.0.0.1:" + this.zooKeeperPort,
				new RetryOneTime(100))) {
			client.start();
			String path = client.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
				.forPath("/locks/curator/_c_" + UUID.randomUUID() + "-lock-");
			String name = path.substring(path.lastIndexOf('/') + 1);
			await().atMost(BOUND).untilAsserted(() -> assertThat(roster("locks", "curator").output()).contains(name));
			assertThat(roster("revoke", "curator", name, "--why", "a test", "--force").output()).contains("RELEASED");
			assertThat(client.checkExists().forPath(path)).isNull();
		}
	}

	/** The server lists 500 locks. */
	@Test
	void locksBeyondTheListAreCounted() {
		DemoLocks locks = new DemoLocks(this.server.uri("/"));
		List<URI> leases = IntStream.rangeClosed(0, 500).mapToObj((i) -> locks.queue("many-" + i, "ann")).toList();
		try {
			await().atMost(BOUND).untilAsserted(() -> {
				assertThat(roster("status").output()).containsPattern("Locks +5\\d\\d held");
				assertThat(roster("locks").output()).containsPattern("\\d+ of 5\\d\\d locks");
			});
		}
		finally {
			leases.forEach(locks::release);
		}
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
					"io.roster.command.job.GuardedProcess source: shared objects file");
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

	@Test
	void theCompletionManualAndDoctorCommandsWork() throws Exception {
		Files.writeString(this.folder.resolve("completion"), roster("completion").output());
		Command.run("bash -n " + this.folder.resolve("completion"));
		assertThat(roster("manual").output()).contains(".SH LOCK", ".SH CONFIG", "\\-\\-json");
		// Whether all is well depends on this machine, too.
		assertThat(roster("doctor").output()).contains("ok  The clocks agree.", "ok  The server needs no credentials.",
				"ok  ZooKeeper has a quorum.", "ok  The lock service answers.");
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
