package io.roster.acceptance.faults;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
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
 * A backup while an application writes, restored into another version of ZooKeeper, and
 * compared znode by znode. {@code -Dbackup.znodes=30000} makes the ensemble larger.
 */
@Tag("faults")
@TestInstance(Lifecycle.PER_CLASS)
class BackupUnderLoadIT {

	private static final int ZNODES = Integer.getInteger("backup.znodes", 5_000);

	private static final int IN_FOLDER = 500;

	private static final int QUEUES = 20;

	/** So many items wait in each queue. */
	private static final int ITEMS = 50;

	private static final List<ACL> RESTRICTED = List.of(new ACL(Perms.READ | Perms.ADMIN, Ids.ANYONE_ID_UNSAFE),
			new ACL(Perms.ALL, new Id("ip", "10.1.2.3")));

	private Path folder;

	private OldMember oldMember;

	private LocalEnsemble ensemble;

	private Installation older;

	private Installation newer;

	@BeforeAll
	void start(@TempDir Path temporary) throws Exception {
		this.folder = temporary;
		this.oldMember = new OldMember(temporary);
		this.ensemble = LocalEnsemble.start(3);
		this.oldMember.awaitServing();
		this.older = new Installation(this.oldMember.connectString(), temporary);
		this.newer = new Installation(this.ensemble.connectString(), temporary);
		this.older.server.awaitReady();
		this.newer.server.awaitReady();
	}

	@AfterAll
	void stop() {
		try (OldMember first = this.oldMember;
				LocalEnsemble second = this.ensemble;
				Installation third = this.older;
				Installation fourth = this.newer) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void aBackupIsRestoredIntoAnOlderZooKeeper() throws Exception {
		move("/to-older", this.newer, this.older);
	}

	@Test
	void aBackupIsRestoredIntoANewerZooKeeper() throws Exception {
		move("/to-newer", this.older, this.newer);
	}

	private void move(String top, Installation from, Installation to) throws Exception {
		String backup = Files.createTempFile(this.folder, "backup", ".snapshot").toString();
		fill(from.zooKeeper(), top);
		int first;
		int last;
		try (Writer writer = new Writer(from.zooKeeper(), top)) {
			await().atMost(Consumer.BOUND).until(() -> writer.round.get() > ITEMS);
			first = writer.round.get();
			assertThat(from.roster.output("backup", backup)).startsWith("Saved ");
			last = writer.round.get() + 1;
		}
		assertThat(last).as("the rounds of writes during the backup").isGreaterThan(first + 1);
		assertThat(to.roster.output("restore", "--yes", backup)).contains("were created");
		to.zooKeeper().sync(top);

		Map<String, Content> saved = from.tree(top + "/still");
		Map<String, Content> restored = to.tree(top + "/still");
		assertThat(saved).hasSizeGreaterThan(ZNODES);
		assertThat(restored.size()).isEqualTo(saved.size());
		saved.forEach((path, content) -> assertThat(restored.get(path)).as(path).isEqualTo(content));
		assertThat(to.zooKeeper().exists(top + "/ephemeral", false)).isNull();
		assertThat(to.number(top + "/round")).isBetween(first, last);
		for (int round = 0; round <= first; round++) {
			assertThat(to.zooKeeper().exists(item(top + "/log", round), false)).as("round %d", round).isNotNull();
		}
		for (int i = 0; i < QUEUES; i++) {
			assertQueueGoesOn(to, queue(top, i), first, last);
		}
	}

	/** The items are of the time of the backup, and a new item stands behind them. */
	private static void assertQueueGoesOn(Installation to, String queue, int first, int last) throws Exception {
		List<String> items = to.zooKeeper().getChildren(queue, false).stream().map((one) -> queue + "/" + one).toList();
		for (String item : items) {
			assertThat(item).isEqualTo(item(queue, to.number(item)));
			assertThat(to.number(item)).as(item).isBetween(first - ITEMS, last);
		}
		String next = to.zooKeeper()
			.create(queue + "/item-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
		assertThat(items).allSatisfy((item) -> assertThat(item).isLessThan(next));
	}

	private static void fill(ZooKeeper zooKeeper, String top) throws Exception {
		String still = top + "/still";
		zooKeeper.multi(List.of(create(top, ""), create(top + "/round", "0"), create(top + "/queues", ""),
				create(top + "/log", ""), create(still, ""), create(still + "/订单 1", "3 €"),
				create(still + "/large", "x".repeat(900_000)),
				Op.create(still + "/restricted", new byte[] { 0, -1 }, new ArrayList<>(RESTRICTED),
						CreateMode.PERSISTENT),
				Op.create(still + "/without-data", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
				Op.create(top + "/ephemeral", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL)));
		for (int i = 0; i < QUEUES; i++) {
			zooKeeper.multi(List.of(create(queue(top, i), "")));
		}
		for (int made = 0; made < ZNODES; made += IN_FOLDER) {
			String parent = still + "/folder-" + made;
			List<Op> creates = new ArrayList<>(List.of(create(parent, "")));
			for (int i = 0; i < IN_FOLDER; i++) {
				creates.add(create(parent + "/" + i, (made + "/" + i).repeat(i % 40)));
			}
			zooKeeper.multi(creates);
		}
	}

	private static Op create(String path, String data) {
		return Op.create(path, data.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
	}

	private static String queue(String top, int number) {
		return top + "/queues/" + number;
	}

	private static String item(String queue, int number) {
		return "%s/item-%010d".formatted(queue, number);
	}

	/**
	 * What a restore must bring back.
	 *
	 * @param data one character for each byte; {@code null} for a znode without data
	 * @param acl who may use the znode
	 */
	private record Content(@Nullable String data, List<ACL> acl) {
	}

	/**
	 * Each round adds an item to a log and to each queue, and deletes the oldest items of
	 * the queues.
	 */
	private static final class Writer implements AutoCloseable {

		/** The last round that is written. */
		private final AtomicInteger round = new AtomicInteger(-1);

		private final AtomicBoolean stopped = new AtomicBoolean();

		private final Future<?> end;

		Writer(ZooKeeper zooKeeper, String top) {
			FutureTask<?> task = new FutureTask<>(() -> {
				while (!this.stopped.get()) {
					zooKeeper.multi(writes(top, this.round.get() + 1));
					this.round.incrementAndGet();
				}
				return null;
			});
			this.end = task;
			new Thread(task, "writer").start();
		}

		private static List<Op> writes(String top, int round) {
			byte[] data = Integer.toString(round).getBytes(StandardCharsets.UTF_8);
			List<Op> writes = new ArrayList<>(
					List.of(Op.setData(top + "/round", data, -1), create(item(top + "/log", round), "")));
			for (int i = 0; i < QUEUES; i++) {
				writes.add(Op.create(queue(top, i) + "/item-", data, Ids.OPEN_ACL_UNSAFE,
						CreateMode.PERSISTENT_SEQUENTIAL));
				if (round >= ITEMS) {
					writes.add(Op.delete(item(queue(top, i), round - ITEMS), -1));
				}
			}
			return writes;
		}

		@Override
		public void close() throws Exception {
			this.stopped.set(true);
			this.end.get(Consumer.BOUND.toSeconds(), TimeUnit.SECONDS);
		}

	}

	/** A registry-server, its operator, and a plain client of its ensemble. */
	private static final class Installation implements AutoCloseable {

		private final RunningApplication server;

		private final InstalledCommand roster;

		private final CuratorFramework client;

		Installation(String connectString, Path folder) throws Exception {
			this.server = RunningApplication.launch("registry-server", FreePorts.next(), folder,
					"spring.cloud.zookeeper.connect-string=" + connectString);
			this.roster = new InstalledCommand(folder, this.server.uri(""));
			this.client = CuratorFrameworkFactory.newClient(connectString, new RetryForever(200));
			this.client.start();
		}

		ZooKeeper zooKeeper() throws Exception {
			assertThat(this.client.blockUntilConnected((int) Consumer.BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();
			return this.client.getZookeeperClient().getZooKeeper();
		}

		int number(String path) throws Exception {
			return Integer.parseInt(new String(this.client.getData().forPath(path), StandardCharsets.UTF_8));
		}

		Map<String, Content> tree(String path) throws Exception {
			ZooKeeper zooKeeper = zooKeeper();
			Stat stat = new Stat();
			byte[] data = zooKeeper.getData(path, false, stat);
			Map<String, Content> tree = new HashMap<>();
			tree.put(path, new Content((data != null) ? new String(data, StandardCharsets.ISO_8859_1) : null,
					zooKeeper.getACL(path, null)));
			if (stat.getNumChildren() > 0) {
				for (String child : zooKeeper.getChildren(path, false)) {
					tree.putAll(tree(path + "/" + child));
				}
			}
			return tree;
		}

		@Override
		public void close() {
			this.client.close();
			this.server.close();
		}

	}

}
