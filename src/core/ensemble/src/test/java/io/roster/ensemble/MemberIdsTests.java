package io.roster.ensemble;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import io.roster.ensemble.status.ServerEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * ZooKeeper's documentation has ids from 1 to 255. Its QuorumPeerConfig takes any number.
 */
class MemberIdsTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	@Test
	void membersAreShownWhateverTheirIdsAre(@TempDir Path data) throws Exception {
		List<ServerEntry> servers = Stream.of(0, 7, 300).map(MemberIdsTests::server).toList();
		List<EmbeddedMember> members = servers.stream()
			.map((server) -> MemberConfig.member(server.id(), data.resolve("member-" + server.id()), servers))
			.map((config) -> new EmbeddedMember(config.withTiming(LocalEnsemble.FAST)))
			.toList();
		try {
			members.forEach(EmbeddedMember::start);
			for (EmbeddedMember member : members) {
				member.awaitQuorum(Duration.ofSeconds(30));
			}
			EnsembleStatus status = EnsembleStatus.of(members.get(0).config().client().toString(), BOUND);
			assertThat(status.quorum()).as(status.describe()).isTrue();
			assertThat(status.voters()).isEqualTo(3);
			assertThat(status.members()).extracting(MemberStatus::id).containsExactly(0, 7, 300);
			assertThat(status.leader()).isPresent();
		}
		finally {
			members.forEach(EmbeddedMember::close);
		}
	}

	private static ServerEntry server(int id) {
		return new ServerEntry(id, MemberAddress.LOOPBACK, FreePorts.next(), FreePorts.next(), false,
				new MemberAddress(MemberAddress.LOOPBACK, FreePorts.next()));
	}

	/** The address of a host as a number is such an id. */
	@Test
	void aMemberWhoseListCannotBeReadIsShownWithoutTheList() throws Exception {
		Map<String, String> answers = Map.of("srvr",
				"Zookeeper version: 3.9.5-x, built on 2026-01-01\nLatency min/avg/max: 0/0.1/2\nConnections: 1\n"
						+ "Zxid: 0x100000007\nMode: leader\n",
				"conf", "clientPort=2181\nserverId=3232235777\nserver.3232235777=a:2888:3888:participant\n");
		try (ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
			Thread member = new Thread(() -> answer(socket, answers), "member");
			member.setDaemon(true);
			member.start();
			EnsembleStatus status = EnsembleStatus.of("127.0.0.1:" + socket.getLocalPort(), BOUND);
			assertThat(status.members()).extracting(MemberStatus::role).containsExactly(Role.LEADER);
			assertThat(status.quorum()).isTrue();
		}
	}

	private static void answer(ServerSocket socket, Map<String, String> answers) {
		while (true) {
			try (Socket client = socket.accept()) {
				String word = new String(client.getInputStream().readNBytes(4), StandardCharsets.US_ASCII);
				client.getOutputStream().write(answers.getOrDefault(word, "").getBytes(StandardCharsets.US_ASCII));
			}
			catch (IOException ex) {
				return;
			}
		}
	}

}
