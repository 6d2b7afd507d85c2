package io.roster.ensemble.status;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.status.MemberStatus.Role;
import org.apache.zookeeper.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class EnsembleStatusTests {

	private static final Duration BOUND = Duration.ofSeconds(5);

	/** For surveys in which every member answers. */
	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(3);
	}

	@AfterAll
	static void close() {
		ensemble.close();
	}

	@Test
	void everyMemberReportsItsState() throws Exception {
		Clients.write(ensemble.connectString(), "/a", new byte[0]);
		// The write comes to one of the members later than to the others.
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			EnsembleStatus status = EnsembleStatus.of(ensemble.connectString() + "/chroot", PATIENCE);
			assertThat(status.quorum()).isTrue();
			assertThat(status.members()).hasSize(3).allSatisfy((member) -> {
				assertThat(member.epoch()).isEqualTo(1);
				assertThat(member.zxid()).isGreaterThan(1L << 32);
				assertThat(member.version()).isEqualTo(Version.getVersion());
				assertThat(member.connections()).isNotNegative();
				assertThat(member.latencyMs()).isNotNegative();
				assertThat(member.problem()).isNull();
			});
		});
	}

	@Test
	void onlyClientConnectionsAreCounted() throws Exception {
		String first = ensemble.connectString(1);
		try (var client = Clients.connect(first)) {
			assertThat(client.getState().isConnected()).isTrue();
			// The connections of the tests before may still be closing.
			await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
				MemberStatus member = EnsembleStatus.of(first, PATIENCE).member(1).orElseThrow();
				assertThat(member.connections()).isEqualTo(1);
			});
		}
	}

	@Test
	void allMembersAreDiscoveredFromOneAddress() {
		EnsembleStatus status = EnsembleStatus.of(ensemble.connectString(2), PATIENCE);
		assertThat(status.quorum()).isTrue();
		assertThat(status.members()).extracting(MemberStatus::id).containsExactly(2, 1, 3);
	}

	@Test
	void aMemberThatNeverAnswersDelaysNothingBeyondTheBound() throws Exception {
		try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			MemberAddress dead = new MemberAddress("127.0.0.1", silent.getLocalPort());
			List<MemberAddress> asked = List.of(dead, MemberAddress.parse(ensemble.connectString(1)));
			long begin = System.nanoTime();
			EnsembleStatus status = EnsembleStatus.of(asked, BOUND);
			assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(BOUND.multipliedBy(2));
			assertThat(status.quorum()).isTrue();
			assertThat(status.members().get(0)).isEqualTo(MemberStatus.unreachable(dead, "does not answer in time"));
		}
	}

	@Test
	void anUnknownNameIsAProblemOfThatMemberAlone() {
		EnsembleStatus status = EnsembleStatus.of("no-such-host.invalid:2181," + ensemble.connectString(1), BOUND);
		assertThat(status.quorum()).isTrue();
		assertThat(status.members().get(0).role()).isEqualTo(Role.UNREACHABLE);
	}

	@Test
	void aMemberWithAKnownIdIsNotListedAgainUnderAnotherAddress() throws Exception {
		try (ServerSocket member = answering("This ZooKeeper instance is not currently serving requests\n")) {
			MemberAddress alias = new MemberAddress("127.0.0.1", member.getLocalPort());
			EnsembleStatus status = EnsembleStatus.of(List.of(MemberAddress.parse(ensemble.connectString(3)), alias),
					List.of(), Map.of(alias, 1), BOUND, null);
			assertThat(status.members()).extracting(MemberStatus::id).containsExactly(3, 1, 2);
			assertThat(status.members().get(1).reason()).isNull();
		}
	}

	@Test
	void theReasonOfAMemberIsOneLimitedLineOfText() throws Exception {
		MemberStatus member = statusOf("This ZooKeeper instance is not currently serving requests\n"
				+ "Reason: The disk of /数据 is full:\u001b[2J" + "x".repeat(5_000) + "\nMode: leader\n");
		assertThat(member.answers()).isTrue();
		assertThat(member.isServing()).isFalse();
		assertThat(member.reason()).startsWith("The disk of /数据 is full: [2Jx").endsWith("x...").hasSize(1_003);
	}

	@Test
	void aMalformedLatencyIsAnInvalidResponse() throws Exception {
		MemberStatus member = statusOf("Zookeeper version: 3.9.5\nLatency min/avg/max: 7\nMode: leader\n");
		assertThat(member.problem()).contains("invalid ZooKeeper response", "'7'");
	}

	@Test
	void aReadOnlyMemberAnswersAndHasNoQuorum() throws Exception {
		MemberStatus member = statusOf("Zookeeper version: 3.9.5\nMode: read-only\n");
		assertThat(member.problem()).isEqualTo(MemberStatus.READ_ONLY);
		assertThat(member.answers()).isTrue();
		assertThat(member.isServing()).isFalse();
	}

	@Test
	void theDescriptionOfAnObserverAloneCountsNoVoters() {
		assertThat(EnsembleStatus.evaluate(List.of(member(4, Role.OBSERVER, 1)), 0).describe())
			.startsWith("the voting members are unknown (observer 4");
	}

	@Test
	void anEmptyResponseIsReportedAsAClosedConnection() throws Exception {
		assertThat(statusOf("").problem()).isEqualTo(MemberStatus.CLOSING);
	}

	private static MemberStatus statusOf(String answer) throws IOException {
		try (ServerSocket member = answering(answer)) {
			return EnsembleStatus.of("127.0.0.1:" + member.getLocalPort(), PATIENCE).members().get(0);
		}
	}

	/** Opens a port that answers one four-letter word. */
	private static ServerSocket answering(String answer) throws IOException {
		ServerSocket port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
		new Thread(() -> {
			try (port; Socket socket = port.accept()) {
				socket.getInputStream().readNBytes(4);
				socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}).start();
		return port;
	}

	@Test
	void halfOfTheVotersIsNoQuorum() {
		assertThat(quorum(4, member(1, Role.LEADER, 1), member(2, Role.FOLLOWER, 1))).isFalse();
		assertThat(quorum(3, member(1, Role.LEADER, 1), member(2, Role.FOLLOWER, 1))).isTrue();
	}

	@Test
	void observersHaveNoVote() {
		assertThat(quorum(3, member(1, Role.LEADER, 1), member(2, Role.OBSERVER, 1))).isFalse();
	}

	@Test
	void theDescriptionOfAMissingQuorumDoesNotCountObservers() {
		EnsembleStatus status = EnsembleStatus.evaluate(List.of(member(1, Role.FOLLOWER, 1),
				member(2, Role.UNREACHABLE, 0), member(3, Role.UNREACHABLE, 0), member(101, Role.OBSERVER, 1)), 3);
		assertThat(status.describe()).startsWith("1 of 3 members answers").endsWith("2 are needed");
	}

	@Test
	void aLeaderOfAnEarlierEpochDoesNotCount() {
		assertThat(quorum(3, member(1, Role.LEADER, 1), member(2, Role.LEADER, 2))).isFalse();
		assertThat(quorum(3, member(1, Role.LEADER, 1), member(2, Role.LEADER, 2), member(3, Role.FOLLOWER, 1)))
			.isTrue();
	}

	@Test
	void followersWithoutALeaderAreNoQuorum() {
		assertThat(quorum(3, member(1, Role.FOLLOWER, 1), member(2, Role.FOLLOWER, 1))).isFalse();
	}

	@Test
	void aFollowerIsInTheEpochOfItsLeaderBeforeTheFirstWrite() {
		EnsembleStatus status = EnsembleStatus.evaluate(List.of(member(1, Role.LEADER, 7), member(2, Role.FOLLOWER, 6)),
				3);
		assertThat(status.members()).extracting(MemberStatus::epoch).containsExactly(7L, 7L);
		assertThat(status.members().get(1).zxid()).isEqualTo(6L << 32);
	}

	@Test
	void aMemberThatRunsAloneKeepsItsOwnEpoch() {
		EnsembleStatus status = EnsembleStatus
			.evaluate(List.of(member(1, Role.LEADER, 7), member(2, Role.STANDALONE, 0)), 3);
		assertThat(status.members()).extracting(MemberStatus::epoch).containsExactly(7L, 0L);
	}

	private static boolean quorum(int voters, MemberStatus... members) {
		return EnsembleStatus.evaluate(List.of(members), voters).quorum();
	}

	private static MemberStatus member(int id, Role role, long epoch) {
		return new MemberStatus(id, new MemberAddress("127.0.0.1", 2180 + id), role, role != Role.OBSERVER, epoch,
				epoch << 32, "3.9.5", 0, 0.0, null);
	}

}
