package io.roster.acceptance.chart;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.Repository;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The script that runs a ZooKeeper server in its pod. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class StartScriptTests {

	private static final Duration BOUND = Duration.ofMinutes(3);

	private static final Path FULL_DISK = Path.of("/dev/full");

	@TempDir
	Path folder;

	private List<ScriptedMember> members = List.of();

	@AfterEach
	void stop() {
		this.members.forEach(ScriptedMember::kill);
	}

	@Test
	void anEmptyMemberWaitsForTheMemberThatHasAnAcknowledgedWrite() throws Exception {
		assumeTrue(hasNetcat(), "nc is not installed");
		startEnsemble(3);
		ScriptedMember current = this.members.get(0);
		ScriptedMember emptied = this.members.get(1);
		ScriptedMember behind = this.members.get(2);
		write(behind, "old", 1);
		stop(behind);
		write(current, "new", 1);
		stop(current);
		stop(emptied);
		emptied.loseVolumes();
		behind.start();
		emptied.start();
		await().until(() -> !behind.status().isEmpty() && emptied.hasLoadedItsData());
		// A member that may vote has stored an empty snapshot by now.
		assertThat(emptied.snapshots()).isZero();
		await().until(() -> emptied.log().contains("until these members are empty, too: zookeeper-0 zookeeper-2"));
		current.start();
		await().until(() -> this.members.stream().allMatch(ScriptedMember::serves));
		try (CuratorFramework client = connect(emptied)) {
			assertThat(client.getData().forPath("/price")).asString(StandardCharsets.UTF_8).isEqualTo("new");
		}
	}

	@Test
	void aFullDiskEndsAMemberAtOnceAndItStartsAgainWhenThereIsRoom() throws Exception {
		ScriptedMember member = startEnsemble(3);
		// Only ZooKeeper's own write fails, so the script cannot notice it.
		String epoch = Files.readString(member.file("/data/version-2/currentEpoch"));
		Path log = member.file("/datalog/version-2/log.%x00000001".formatted(Long.parseLong(epoch)));
		Files.createSymbolicLink(log, FULL_DISK);
		Process container = member.container();
		write(this.members.get(1), "new", 1);
		assertThat(container.onExit()).succeedsWithin(BOUND);
		assertThat(member.log()).contains("fatal error: Saw java.io.IOException");
		stop(member);
		Files.delete(log);
		Path disk = fillLogVolume(member);
		member.start();
		awaitHeld(member, "No space left on device");
		Files.delete(disk);
		assertThat(read(member)).isEqualTo("new");
		assertThat(member.file("/tmp/held")).doesNotExist();
	}

	@Test
	@Tag("variant")
	void anyErrorOfTheLogsVolumeEndsTheServer() throws Exception {
		ScriptedMember member = startEnsemble(1);
		Process container = member.container();
		fillLogVolume(member);
		assertThat(container.onExit()).succeedsWithin(BOUND);
		assertThat(member.log()).contains("The volume of the log has failed");
	}

	@Test
	void composeEndsAMemberAtAFullDiskWithTheSameFlags() throws Exception {
		List<String> flags = Pattern.compile("\"-XX:[^\"]+\"|-XX:[^ ']+")
			.matcher(Files.readString(ChartTests.CHART.resolve("files/volumes.sh")))
			.results()
			.map(MatchResult::group)
			.toList();
		assertThat(flags).isNotEmpty();
		assertThat(Repository.root().resolve("compose.yaml")).content().contains(flags);
	}

	@Test
	void composeLetsEmptyMembersVoteOnlyIfAllAreEmpty() throws Exception {
		Map<String, Object> compose = new Yaml().load(Files.readString(Repository.root().resolve("compose.yaml")));
		assertThat(Manifests.text(compose, "services", "zookeeper-1", "environment", "JDK_JAVA_OPTIONS"))
			.contains("-Dzookeeper.db.autocreate=false");
		String script = Manifests.text(compose, "services", "new-ensemble", "entrypoint", 2);
		ProcessBuilder service = new ProcessBuilder("bash", "-ec", script).directory(this.folder.toFile());
		List<Path> volumes = Stream.of("1", "2", "3").map(this.folder::resolve).toList();
		for (Path volume : volumes) {
			Files.createDirectories(volume.resolve("version-2"));
		}
		Path snapshot = Files.createFile(this.folder.resolve("2/version-2/snapshot.0"));
		assertThat(service.start().waitFor()).isZero();
		assertThat(volumes).noneMatch((volume) -> Files.exists(volume.resolve("initialize")));
		Files.delete(snapshot);
		assertThat(service.start().waitFor()).isZero();
		assertThat(volumes).allMatch((volume) -> Files.exists(volume.resolve("initialize")));
	}

	@Test
	@Tag("variant")
	void aMemberThatHasLostItsLogWaitsForTheMemberThatHasAnAcknowledgedWrite() throws Exception {
		ScriptedMember current = startEnsemble(3);
		ScriptedMember damaged = this.members.get(1);
		ScriptedMember behind = this.members.get(2);
		write(behind, "old", 1);
		stop(behind);
		write(current, "new", 1);
		stop(current);
		stop(damaged);
		FileSystemUtils.deleteRecursively(damaged.file("/datalog"));
		behind.start();
		damaged.start("-Dzookeeper.db.autocreate=true");
		awaitAnswer(behind);
		awaitAnswer(damaged);
		assertThat(damaged.snapshots()).isZero();
		assertThat(damaged.log()).contains("has lost half of its data");
		assertThat(setAside(damaged, "/data")).isDirectoryContaining("glob:**/snapshot.*");
		current.start();
		assertThat(read(damaged)).isEqualTo("new");
	}

	@Test
	@Tag("variant")
	void aMemberThatHasLostItsSnapshotsFoundsNoNewEnsembleAlsoAfterARestart() throws Exception {
		assumeTrue(hasNetcat(), "nc is not installed");
		this.members = ScriptedMember.ensemble(3, this.folder);
		ScriptedMember damaged = this.members.get(0);
		Files.writeString(Files.createDirectories(damaged.file("/datalog/version-2")).resolve("log.1"), "writes");
		damaged.start();
		awaitAnswer(damaged);
		stop(damaged);
		for (ScriptedMember member : this.members) {
			member.start();
		}
		for (ScriptedMember empty : this.members.subList(1, 3)) {
			await().until(() -> empty.log().contains("until these members are empty, too: zookeeper-0\n"));
		}
		awaitAnswer(damaged);
		assertThat(damaged.snapshots()).isZero();
		assertThat(damaged.log()).contains("has lost half of its data");
		assertThat(setAside(damaged, "/datalog").resolve("log.1")).hasContent("writes");
	}

	@Test
	void aSingleMemberWaitsForItsLostVolume() throws Exception {
		ScriptedMember member = startEnsemble(1);
		write(member, "new", 1);
		stop(member);
		Path detached = Files.move(member.file("/datalog/version-2"), this.folder.resolve("detached"));
		member.start();
		awaitHeld(member, "does not start with half of its data");
		Files.move(detached, member.file("/datalog/version-2"));
		assertThat(read(member)).isEqualTo("new");
	}

	@Test
	void membersRefuseAJumpAndAcceptAStep() throws Exception {
		this.members = ScriptedMember.ensemble(5, this.folder);
		List<ScriptedMember> old = this.members.subList(0, 3);
		// Like the members of the last release, these record nothing.
		for (ScriptedMember member : old) {
			member.resize(3);
			member.startWithoutScript();
		}
		await().until(() -> old.stream().allMatch(ScriptedMember::serves));
		write(old.get(0), "new", 1);
		ScriptedMember restarted = old.get(2);
		ScriptedMember added = this.members.get(3);
		stop(restarted);
		await().until(old.get(0)::serves);
		restarted.resize(5);
		for (ScriptedMember member : List.of(added, restarted)) {
			member.start();
			awaitHeld(member, "zookeeper.members cannot change from 3 to 5");
			stop(member);
		}
		restarted.resize(3);
		restarted.start();
		added.resize(4);
		added.start();
		assertThat(read(restarted)).isEqualTo("new");
		assertThat(read(added)).isEqualTo("new");
		await().untilAsserted(() -> assertThat(added.file("/data/ensemble-size")).hasContent("4"));
		this.members.forEach(StartScriptTests::stop);
		added.resize(6);
		added.start();
		awaitHeld(added, "zookeeper.members cannot change from 4 to 6");
	}

	/** ZooKeeper's exporter for Prometheus is not on the tests' class path. */
	@Test
	void whereTheClientPortDoesNotAnswerTheMetricsTellTheNumberOfMembers() throws Exception {
		this.members = ScriptedMember.ensemble(5, this.folder);
		HttpServer exporter = HttpServer.create(this.members.get(0).metricsAddress(), 0);
		exporter.createContext("/metrics", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, 0);
				exchange.getResponseBody()
					.write("# TYPE quorum_size gauge\nquorum_size 3.0\n".getBytes(StandardCharsets.UTF_8));
			}
		});
		exporter.start();
		try {
			this.members.get(4).start();
			awaitHeld(this.members.get(4), "zookeeper.members cannot change from 3 to 5");
		}
		finally {
			exporter.stop(0);
		}
	}

	@Test
	void aMemberThatWasKilledWhileItWaitedStartsWithAVote() throws Exception {
		ScriptedMember member = startWaitingMember();
		stop(member);
		member.start("-Dzookeeper.db.autocreate=true");
		awaitAnswer(member);
		assertThat(member.snapshots()).isOne();
	}

	@Test
	void aMemberThatFailsWithoutTheScriptWaitsAgainWithIt() throws Exception {
		ScriptedMember member = startWaitingMember();
		stop(member);
		member.startWithoutScript();
		assertThat(member.container().onExit()).succeedsWithin(BOUND);
		assertThat(member.snapshots()).isOne();
		member.start();
		awaitAnswer(member);
		assertThat(member.snapshots()).isZero();
	}

	@Test
	void largeLogsArePurgedAndAStopIsClean() throws Exception {
		ScriptedMember member = startEnsemble(1);
		await().until(() -> {
			write(member, "price", 20);
			return member.log().contains("Removing file");
		});
		await().until(() -> member.snapshots() == 3);
		ProcessHandle server = member.server();
		member.container().destroy();
		assertThat(member.container().onExit()).succeedsWithin(BOUND).extracting(Process::exitValue).isEqualTo(0);
		assertThat(server.isAlive()).isFalse();
	}

	@Test
	@Tag("variant")
	void aCrashEndsTheContainerWithItsExitCode() throws Exception {
		ScriptedMember member = startEnsemble(1);
		member.server().destroyForcibly();
		assertThat(member.container().onExit()).succeedsWithin(BOUND).extracting(Process::exitValue).isEqualTo(137);
	}

	/** Returns the first member once all serve. */
	private ScriptedMember startEnsemble(int size) throws Exception {
		this.members = ScriptedMember.ensemble(size, this.folder);
		for (ScriptedMember member : this.members) {
			member.start();
		}
		await().until(() -> this.members.stream().allMatch(ScriptedMember::serves));
		return this.members.get(0);
	}

	/** Returns an empty member whose two peers do not run. */
	private ScriptedMember startWaitingMember() throws Exception {
		assumeTrue(hasNetcat(), "nc is not installed");
		this.members = ScriptedMember.ensemble(3, this.folder);
		ScriptedMember member = this.members.get(0);
		member.start();
		awaitAnswer(member);
		assertThat(member.hasLoadedItsData()).isTrue();
		return member;
	}

	/** ZooKeeper answers only after it has loaded its data. */
	private static void awaitAnswer(ScriptedMember member) {
		await().failFast("the member has ended", () -> !member.container().isAlive())
			.until(() -> !member.status().isEmpty());
	}

	private static void awaitHeld(ScriptedMember member, String reason) {
		await().untilAsserted(() -> assertThat(member.file("/tmp/held")).content().contains(reason));
		assertThat(member.status()).isEmpty();
	}

	/** Returns the link whose removal makes room again. */
	private Path fillLogVolume(ScriptedMember member) throws Exception {
		Path link = Files.createSymbolicLink(this.folder.resolve("full"), FULL_DISK);
		return Files.move(link, member.file("/datalog/write-test"), StandardCopyOption.ATOMIC_MOVE);
	}

	private static Path setAside(ScriptedMember member, String volume) throws Exception {
		try (DirectoryStream<Path> folders = Files.newDirectoryStream(member.file(volume), "incomplete-*")) {
			return folders.iterator().next();
		}
	}

	private static String read(ScriptedMember member) throws Exception {
		await().until(member::serves);
		try (CuratorFramework client = connect(member)) {
			return new String(client.getData().forPath("/price"), StandardCharsets.UTF_8);
		}
	}

	private static void stop(ScriptedMember member) {
		member.kill();
		await().until(() -> member.status().isEmpty());
	}

	private static void write(ScriptedMember member, String value, int times) throws Exception {
		try (CuratorFramework client = connect(member)) {
			for (int i = 0; i < times; i++) {
				client.create().orSetData().forPath("/price", value.getBytes(StandardCharsets.UTF_8));
			}
		}
	}

	private static CuratorFramework connect(ScriptedMember member) {
		CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(member.connectString())
			.retryPolicy(new RetryNTimes(10, 1000))
			.ensembleTracker(false)
			.build();
		client.start();
		return client;
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(BOUND).pollInterval(Duration.ofMillis(200));
	}

	private static boolean hasNetcat() {
		return Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.anyMatch((directory) -> Files.isExecutable(Path.of(directory, "nc")));
	}

}
