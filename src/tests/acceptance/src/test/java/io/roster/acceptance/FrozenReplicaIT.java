package io.roster.acceptance;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.ensemble.FreePorts;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * One of three processes of {@code roster.jar} is frozen, while its kernel still accepts
 * connections. Its member is a follower, and it has the first URL of all clients.
 */
@Tag("faults")
class FrozenReplicaIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	/** A lease that is left behind does not expire during the test. */
	private static final AcquireOptions LASTING = AcquireOptions.defaults().withTtl(Duration.ofMinutes(30));

	@TempDir
	Path folder;

	/** The leader is the last. */
	private final List<RunningApplication> servers = new ArrayList<>();

	@BeforeEach
	void start() {
		List<Integer> clientPorts = IntStream.range(0, 3).mapToObj((i) -> FreePorts.next()).toList();
		String members = clientPorts.stream()
			.map((port) -> "127.0.0.1:%d:%d;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), port))
			.collect(Collectors.joining(","));
		for (int id = 1; id <= clientPorts.size(); id++) {
			this.servers.add(RunningApplication.launch("src/server", FreePorts.next(), this.folder,
					"roster.embedded.data-dir=" + this.folder.resolve("data-" + id),
					"roster.embedded.members=" + members, "roster.embedded.member-id=" + id,
					"roster.zookeeper.username=roster", "roster.zookeeper.password=only-for-tests",
					"roster.zookeeper.own-ensemble=true"));
		}
		this.servers.forEach(RunningApplication::awaitReady);
		int leaderPort = await().atMost(BOUND)
			.until(() -> clientPorts.stream().filter(FrozenReplicaIT::isLeader).findFirst(), Optional::isPresent)
			.orElseThrow();
		this.servers.add(this.servers.remove(clientPorts.indexOf(leaderPort)));
	}

	private static boolean isLeader(int clientPort) {
		MemberAddress address = new MemberAddress(MemberAddress.LOOPBACK, clientPort);
		return EnsembleStatus.of(List.of(address), Duration.ofSeconds(5))
			.members()
			.stream()
			.anyMatch((member) -> member.address().equals(address) && member.role() == MemberStatus.Role.LEADER);
	}

	@AfterEach
	void stop() {
		this.servers.forEach(RunningApplication::close);
	}

	@Test
	void otherReplicasGrantTheLocksAndNoLeaseIsLeftBehind() throws Exception {
		RunningApplication frozen = this.servers.get(0);
		InstalledCommand roster = new InstalledCommand(this.folder, frozen.uri(""));
		String allUrls = urls().stream().map(URI::toString).collect(Collectors.joining(","));
		for (RunningApplication server : this.servers) {
			try (LockClient client = LockClient.builder().url(server.uri("")).patience(BOUND).build()) {
				client.acquire("warm-up").close();
			}
		}
		try (LockClient idle = client();
				LockClient waiter = client();
				LockClient newcomer = client();
				LockClient holder = LockClient.builder().url(this.servers.get(2).uri("")).build();
				Socket abandoned = new Socket()) {
			idle.acquire("idle").close();
			HeldLock busy = holder.acquire("busy", LASTING);
			CompletableFuture<Optional<HeldLock>> waiting = waiter.tryAcquireAsync("busy", LASTING.withMaxWait(BOUND));
			JsonNode place = await().atMost(BOUND).until(() -> queue("busy").at("/waiters/0/node"), JsonNode::isString);

			Command.run("kill -STOP " + frozen.pid());
			abandoned.connect(new InetSocketAddress("127.0.0.1", frozen.port()));
			sendAcquireAndLeave(abandoned);
			newcomer.acquire("new").close();
			idle.acquire("idle").close();
			roster.output("--url", allUrls, "lock", "job", "--ttl", "30m", "--wait", "10s", "--", "true");
			assertThat(queue("busy").at("/waiters/0/node")).isEqualTo(place);
			busy.close();
			assertThat(waiting).succeedsWithin(BOUND).satisfies((granted) -> granted.orElseThrow().close());

			Command.run("kill -CONT " + frozen.pid());
			assertThat(new String(abandoned.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
				.isEqualTo("HTTP/1.1 503");
		}
		await().atMost(BOUND).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
			assertThat(roster.run("status").output()).contains("All is well.");
			for (String lock : List.of("abandoned", "new", "idle", "job", "busy")) {
				assertThat(queue(lock).path("holders")).as(lock).isEmpty();
			}
		});
	}

	/** No replica sees a release of this lease. The socket can still read the answer. */
	private static void sendAcquireAndLeave(Socket socket) throws IOException {
		String body = "{\"owner\":\"gone\",\"ttl\":\"30m\",\"wait\":\"10s\"}";
		String request = "PUT /api/v1/locks/abandoned/leases/" + UUID.randomUUID() + " HTTP/1.1\r\n"
				+ "Host: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n";
		socket.setSoTimeout((int) BOUND.toMillis());
		socket.getOutputStream().write((request + body).getBytes(StandardCharsets.US_ASCII));
		socket.shutdownOutput();
	}

	private List<URI> urls() {
		return this.servers.stream().map((server) -> server.uri("")).toList();
	}

	private LockClient client() {
		return LockClient.builder().urls(urls()).defaults(LASTING).build();
	}

	private JsonNode queue(String lock) {
		Http.Answer answer = Http.get(this.servers.get(2).uri("/api/v1/locks/" + lock));
		assertThat(answer.status()).as(answer.body()).isEqualTo(200);
		return answer.json();
	}

}
