package io.roster.ensemble;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Isolated("changes a system property of ZooKeeper")
class PurgeTimerTests {

	private static final Duration OFTEN = Duration.ofMillis(10);

	private static final int RETAINED = 4;

	private final MemberStorage storage;

	/** The member does not purge, so that only the timer of the test deletes files. */
	private final MemberConfig config;

	private final List<String> written = new ArrayList<>();

	PurgeTimerTests(@TempDir Path folder) {
		this.storage = new MemberStorage(folder.resolve("data"), folder.resolve("log"), RETAINED, 1);
		MemberConfig plain = MemberConfig.standalone(folder, FreePorts.next());
		this.config = new MemberConfig(plain.id(), plain.client(),
				new MemberStorage(this.storage.dataDir(), this.storage.dataLogDir(), RETAINED, 0), plain.timing(),
				plain.servers(), plain.other());
	}

	@Test
	@Tag("slow")
	void filesAboveTheLimitArePurgedBeforeTheIntervalEnds() throws Exception {
		try (EmbeddedMember member = new EmbeddedMember(this.config);
				PurgeTimer timer = new PurgeTimer(1, this.storage, 1024, OFTEN)) {
			writeSnapshots(member, 1);
			timer.start();
			writeSnapshots(member, RETAINED + 2);
			await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
				assertThat(snapshots()).hasSize(RETAINED);
				assertThat(files(this.storage.logs(), "log.")).hasSizeLessThanOrEqualTo(RETAINED + 1);
			});
			member.stop();
			member.start();
			for (String path : this.written) {
				assertThat(Clients.exists(address(), path)).as(path).isTrue();
			}
		}
	}

	@Test
	@Tag("slow")
	void filesBelowTheLimitAreKept() throws Exception {
		try (EmbeddedMember member = new EmbeddedMember(this.config);
				PurgeTimer timer = new PurgeTimer(1, this.storage)) {
			writeSnapshots(member, RETAINED + 1);
			timer.purgeIfTooLarge();
			assertThat(snapshots()).hasSize(RETAINED + 1);
		}
	}

	@Test
	@Tag("slow")
	void nothingIsPurgedIfPurgingIsOff() throws Exception {
		try (EmbeddedMember member = new EmbeddedMember(this.config);
				PurgeTimer timer = new PurgeTimer(1, this.config.storage(), 1024, OFTEN)) {
			timer.start();
			writeSnapshots(member, RETAINED + 3);
			assertThat(snapshots()).hasSize(RETAINED + 3);
		}
	}

	@Test
	void aLogHasAtMost256MiBUnlessTheOperatorSetsAnotherLimit() throws Exception {
		SharedJvm.parse(this.config.toProperties());
		assertThat(ZooKeeperServer.getSnapSizeInBytes()).isEqualTo(256L * 1024 * 1024);
		String property = "zookeeper.snapSizeLimitInKb";
		String before = System.getProperty(property);
		try {
			SharedJvm.parse(new MemberConfig(1, this.config.client(), this.storage, this.config.timing(), List.of(),
					Map.of("snapSizeLimitInKb", "2048"))
				.toProperties());
			assertThat(ZooKeeperServer.getSnapSizeInBytes()).isEqualTo(2048 * 1024);
		}
		finally {
			System.setProperty(property, before);
		}
	}

	/** Each start of a member writes a snapshot, and begins a new log. */
	private void writeSnapshots(EmbeddedMember member, int count) throws Exception {
		for (int i = 0; i < count; i++) {
			member.stop();
			member.start();
			String path = "/write-" + this.written.size();
			Clients.write(address(), path, new byte[0]);
			this.written.add(path);
		}
	}

	private String address() {
		return "127.0.0.1:" + this.config.client().port();
	}

	private List<String> snapshots() {
		return files(this.storage.snapshots(), "snapshot.");
	}

	private static List<String> files(Path folder, String prefix) {
		return Stream.of(Objects.requireNonNull(folder.toFile().list()))
			.filter((name) -> name.startsWith(prefix))
			.toList();
	}

}
