package io.roster.ensemble;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import io.roster.ensemble.status.ServerEntry;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog.TxnIterator;
import org.apache.zookeeper.txn.TxnHeader;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Three members and an observer, in processes that are killed and stay off. */
@Tag("slow")
@Tag("variant")
class KilledMembersTests {

	private static final int OBSERVER = 4;

	private final List<ServerEntry> servers = IntStream.rangeClosed(1, OBSERVER)
		.mapToObj((id) -> new ServerEntry(id, MemberAddress.LOOPBACK, FreePorts.next(), FreePorts.next(),
				id == OBSERVER, new MemberAddress(MemberAddress.LOOPBACK, FreePorts.next())))
		.toList();

	private final Map<Integer, Process> processes = new HashMap<>();

	@TempDir
	private Path folder;

	private long zxid;

	@AfterEach
	void end() {
		this.processes.keySet().forEach(this::kill);
	}

	@Test
	void everyMemberRejoinsAndTheTransactionsGrow() throws Exception {
		startAfter(Duration.ZERO, 1, 2, 3, OBSERVER);

		int leader = IntStream.of(1, 2, 3).filter((id) -> serving(id).role() == Role.LEADER).findAny().orElseThrow();
		int follower = leader % 3 + 1;
		kill(follower, OBSERVER);
		startAfter(Duration.ofMinutes(65), follower, OBSERVER);

		kill(leader, OBSERVER);
		startAfter(Duration.ofDays(2), leader);

		kill(1, 2);
		startAfter(Duration.ofDays(10), 1);
		startAfter(Duration.ofDays(30), 2);

		kill(1, 2, 3);
		startAfter(Duration.ofDays(40), 1, 2);
		startAfter(Duration.ofDays(4_000), 3);
	}

	private void kill(int... ids) {
		for (int id : ids) {
			Objects.requireNonNull(this.processes.get(id)).destroyForcibly().onExit().join();
		}
	}

	private void startAfter(Duration absence, int... ids) throws Exception {
		for (int id : ids) {
			age(Files.createDirectories(config(id).storage().dataDir().resolve("version-2")).toFile(), absence);
			this.processes.put(id, launch(id));
		}
		for (int id : ids) {
			serving(id);
			try (ZooKeeper client = Clients.connect(config(id).client().toString())) {
				long next = client.setData("/", new byte[0], -1).getMzxid();
				assertThat(next).isGreaterThan(this.zxid);
				this.zxid = next;
			}
		}
	}

	/** A member reads the real clock, so its transactions get older dates. */
	private static void age(File data, Duration age) throws IOException {
		List<Request> aged = new ArrayList<>();
		try (FileTxnLog log = new FileTxnLog(data); TxnIterator each = log.read(0)) {
			for (boolean hasMore = each.getHeader() != null; hasMore; hasMore = each.next()) {
				TxnHeader header = each.getHeader();
				header.setTime(header.getTime() - age.toMillis());
				aged.add(new Request(0, 0, header.getType(), header, each.getTxn(), header.getZxid()));
			}
		}
		for (File file : FileTxnLog.getLogFiles(data.listFiles(), 0)) {
			Files.delete(file.toPath());
		}
		try (FileTxnLog log = new FileTxnLog(data)) {
			for (Request request : aged) {
				log.append(request);
			}
			log.commit();
		}
	}

	private Process launch(int id) throws IOException {
		Path zooCfg = this.folder.resolve(id + ".cfg");
		try (Writer writer = Files.newBufferedWriter(zooCfg)) {
			config(id).toProperties().store(writer, null);
		}
		return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
				MemberProcess.class.getName(), zooCfg.toString(), String.valueOf(id))
			.redirectErrorStream(true)
			.redirectOutput(this.folder.resolve(id + ".log").toFile())
			.start();
	}

	private MemberStatus serving(int id) {
		return Awaitility.await("member " + id)
			.atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(250))
			.until(() -> EnsembleStatus.of(List.of(config(id).client()), Duration.ofSeconds(5))
				.members()
				.stream()
				.filter((member) -> member.isServing() && Objects.equals(member.id(), id))
				.findAny(), Optional::isPresent)
			.orElseThrow();
	}

	private MemberConfig config(int id) {
		return MemberConfig.member(id, this.folder.resolve("member-" + id), this.servers);
	}

}
