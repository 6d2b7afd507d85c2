package io.roster.acceptance.chart;

import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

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

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The script that runs a ZooKeeper server in its pod. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class StartScriptTests {

	private static final Duration BOUND = Duration.ofMinutes(3);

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
	void withTheManualsFlagALeaderDoesNotWaitForAFollowerThatVotesAgain() throws Exception {
		String flag = "-Dzookeeper.leader.maxTimeToWaitForEpoch=5000";
		assertThat(Repository.root().resolve("src/docs/reference/chart.md")).content().contains(flag);
		ScriptedMember leader = startEnsemble(3);
		ScriptedMember follower = this.members.get(1);
		// The member with the newest write wins the next election.
		stop(follower);
		write(leader, "new", 1);
		this.members.forEach(StartScriptTests::stop);
		// An hour, so that this limit cannot end the leader's wait.
		leader.configure("initLimit=1800");
		leader.start(flag);
		try (ServerSocket wrongPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			wrongPort.setSoTimeout((int) BOUND.toMillis());
			follower.configure(leader.serverLine(wrongPort.getLocalPort()));
			follower.start(flag);
			// The follower has elected the leader, and fails to reach it.
			wrongPort.accept().close();
		}
		stop(follower);
		follower.configure();
		follower.start(flag);
		await().until(() -> leader.serves() && follower.serves());
		assertThat(leader.status()).contains("Mode: leader");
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
