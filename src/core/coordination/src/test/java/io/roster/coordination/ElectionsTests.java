package io.roster.coordination;

import java.time.Duration;
import java.util.List;

import io.roster.coordination.connection.Elections;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;

/** A change of leader is noticed by the epoch of what is seen, and logged once. */
@Isolated("looks at the log of the whole JVM")
@Tag("slow")
class ElectionsTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	/** After a data loss, a client is refused until its session ends. */
	private static final Duration SHORT_SESSION = Duration.ofSeconds(10);

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(3);
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void theLeaderStopsAndOneElectionIsLoggedForAllMirrors() throws Exception {
		try (Coordination coordination = connect();
				CuratorFramework writer = new ObservedHandles(false).client(ensemble.connectString(),
						Clients.SESSION)) {
			writer.create().orSetData().forPath("/elections");
			Mirror written = Expect.loaded(coordination.mirror("/elections", MirrorOptions.withData()));
			Expect.loaded(coordination.mirror("/silent", MirrorOptions.namesOnly()));
			Expect.soon(() -> assertThat(coordination.status().connected()).isTrue());
			Coordination.Status before = coordination.status();
			assertThat(before.epoch()).isPositive();
			assertThat(before.elections()).isZero();
			try (LogLines log = LogLines.of(Coordination.class)) {
				int leader = Expect.leader(ensemble);
				ensemble.stop(leader);
				Expect.within(BOUND, () -> writer.create().orSetData().forPath("/elections/after"));
				Expect.within(BOUND, () -> assertThat(written.snapshot().node("/elections/after")).isPresent());
				Expect.within(BOUND, () -> assertThat(elected(log)).isNotEmpty());
				ensemble.start(leader, false);
				Expect.within(BOUND, () -> writer.create().orSetData().forPath("/elections/again"));
				Expect.within(BOUND, () -> assertThat(written.snapshot().node("/elections/again")).isPresent());
				Coordination.Status after = coordination.status();
				// Where the machine stalls the members may hold another one.
				assertThat(after.elections()).isBetween(1L, after.epoch() - before.epoch());
				assertThat(elected(log)).hasSize((int) after.elections()).doesNotHaveDuplicates();
				assertThat(elected(log).get(0)).startsWith("INFO A new leader was elected: epoch ")
					.endsWith(" (was %d)".formatted(before.epoch()));
				assertThat(elected(log).get(elected(log).size() - 1))
					.startsWith("INFO A new leader was elected: epoch %d ".formatted(after.epoch()));
			}
		}
	}

	/** Nothing is written below the mirror; a session of somebody else is enough. */
	@Test
	void anElectionIsDetectedFromAnyTransactionOfItsEpoch() throws Exception {
		try (Coordination coordination = connect()) {
			Expect.loaded(coordination.mirror("/nothing", MirrorOptions.namesOnly()));
			long before = coordination.status().epoch();
			int leader = Expect.leader(ensemble);
			ensemble.stop(leader);
			ensemble.start(leader, false);
			Expect.within(BOUND, () -> {
				try (CuratorFramework other = new ObservedHandles(false).client(ensemble.connectString(),
						Clients.SESSION)) {
					other.checkExists().forPath("/");
				}
			});
			Expect.within(BOUND, () -> assertThat(coordination.status().epoch()).isGreaterThan(before));
			Expect.soon(() -> assertThat(coordination.status().elections()).isPositive());
		}
	}

	@Test
	@Tag("variant")
	void aRebuiltEnsembleIsLoggedOnceForAllMirrorsAndIsNoElection() throws Exception {
		try (LocalEnsemble one = LocalEnsemble.start(1);
				LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = Coordination.connect(one.connectString(), SHORT_SESSION)) {
			coordination.client().create().creatingParentsIfNeeded().forPath("/a/node");
			coordination.client().create().creatingParentsIfNeeded().forPath("/b/node");
			Mirror first = Expect.loaded(coordination.mirror("/a", MirrorOptions.withData()));
			Mirror second = Expect.loaded(coordination.mirror("/b", MirrorOptions.namesOnly()));
			one.stop(1);
			one.start(1, true);
			Expect.within(BOUND, () -> assertThat(first.snapshot().size() + second.snapshot().size()).isZero());
			assertThat(log.lines()).filteredOn((line) -> line.contains("lost its data")).hasSize(1);
			assertThat(log.lines()).noneMatch((line) -> line.contains("elected"));
			Expect.within(BOUND, () -> assertThat(coordination.status().sessionsLost()).isPositive());
			Expect.within(BOUND, () -> assertThat(coordination.status().reconnects()).isPositive());
		}
	}

	@Test
	void theNewestZxidOfAHandleIsKnown() throws Exception {
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror("/", MirrorOptions.namesOnly()));
			coordination.client().create().orSetData().forPath("/zxid");
			long created = coordination.client().checkExists().forPath("/zxid").getMzxid();
			Expect.soon(() -> assertThat(mirror.handle()).isNotNull()
				.satisfies((handle) -> assertThat(Elections.lastZxid(handle)).isGreaterThanOrEqualTo(created)));
		}
	}

	@Test
	void lowerAndUnknownZxidsAreNoElections() {
		Elections elections = new Elections();
		elections.recordZxid(-1);
		elections.recordZxid(0);
		assertThat(elections.epoch()).isEqualTo(-1);
		elections.recordZxid(5L << 32 | 7);
		elections.recordZxid(5L << 32 | 8);
		elections.recordZxid(4L << 32 | 9);
		assertThat(elections.count()).isZero();
		assertThat(elections.epoch()).isEqualTo(5);
		elections.recordZxid(8L << 32 | 1);
		assertThat(elections.count()).isEqualTo(1);
		assertThat(elections.epoch()).isEqualTo(8);
	}

	private static List<String> elected(LogLines log) {
		return log.lines().stream().filter((line) -> line.contains("leader was elected")).toList();
	}

	private static Coordination connect() {
		return Coordination.connect(ensemble.connectString(), Clients.SESSION);
	}

}
