package io.roster.coordination;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A mirror with data is behind when the answer to a write comes, and has caught up when
 * it says so.
 */
class MirrorCaughtUpTests {

	private static final int WRITES = 500;

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void caughtUpCompletesAfterAWriteReachesTheSnapshotAndTheListeners() throws Exception {
		Queue<String> failures = new ConcurrentLinkedQueue<>();
		Map<String, byte[]> told = new ConcurrentHashMap<>();
		CountDownLatch writes = new CountDownLatch(WRITES);
		try (Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION)) {
			coordination.ensurePath("/written").get(30, TimeUnit.SECONDS);
			Mirror mirror = Expect.loaded(coordination.mirror("/written", MirrorOptions.withData()));
			mirror.subscribe((event) -> event.changes().forEach((change) -> {
				if (change instanceof NodeChange.Deleted deleted) {
					told.remove(deleted.node().path());
				}
				else if (change.node().data() != null) {
					told.put(change.node().path(), change.node().data());
				}
			}));
			ZooKeeper handle = Objects.requireNonNull(mirror.handle());
			for (int i = 0; i < WRITES; i++) {
				byte[] data = ("n" + i).getBytes(StandardCharsets.UTF_8);
				String path = "/written/" + i;
				List<Op> ops = List.of(Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
						Op.create(path + "-gone", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
						Op.setData(path, data, 0), Op.delete(path + "-gone", 0));
				handle.multi(ops, (rc, p, context, results) -> mirror.caughtUp().thenRun(() -> {
					boolean shown = mirror.snapshot()
						.node(path)
						.filter((node) -> Arrays.equals(node.data(), data))
						.isPresent();
					if (rc != 0 || !shown || !Arrays.equals(told.get(path), data) || told.containsKey(path + "-gone")) {
						failures.add(path + " rc " + rc);
					}
					writes.countDown();
				}), null);
			}
			assertThat(writes.await(60, TimeUnit.SECONDS)).isTrue();
			assertThat(failures).isEmpty();
		}
	}

	@Test
	@Tag("slow")
	void caughtUpCompletesWhileTheConnectionIsLost() throws Exception {
		try (LocalEnsemble lost = LocalEnsemble.start(1);
				Coordination coordination = Coordination.connect(lost.connectString(), Clients.SESSION)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/", MirrorOptions.withData()));
			mirror.caughtUp().get(30, TimeUnit.SECONDS);
			lost.stop(1);
			Expect.soon(() -> assertThat(mirror.handle()).isNull());
			mirror.caughtUp().get(30, TimeUnit.SECONDS);
		}
	}

}
