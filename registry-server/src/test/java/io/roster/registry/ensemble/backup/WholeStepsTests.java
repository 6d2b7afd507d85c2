package io.roster.registry.ensemble.backup;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.ensemble.LocalEnsemble;
import io.roster.registry.Nodes;
import io.roster.registry.instances.registration.CheckedInstances;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/** What was written in one transaction stays together in a backup and in a restore. */
@Tag("slow")
class WholeStepsTests {

	private static final ZnodeRoots ROOTS = new ZnodeRoots("/servers", "/services", "/locks", "/config");

	@TempDir
	private Path folder;

	private LocalEnsemble ensemble;

	private Nodes nodes;

	private Coordination connection;

	private Backups backups;

	@BeforeEach
	void start() throws Exception {
		this.ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST);
		this.nodes = new Nodes(this.ensemble.connectString());
		this.connection = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(30),
				CoordinationOptions.defaults());
		assertThat(this.connection.awaitConnected(Duration.ofMinutes(1))).isTrue();
		this.backups = new Backups(this.connection, ROOTS, List.of(), EnsembleUse.EXCLUSIVE, Clock.systemUTC());
	}

	@AfterEach
	void stop() {
		this.connection.close();
		this.nodes.close();
		this.ensemble.close();
	}

	@Test
	void aBackupHasWholeStepsWhileOthersWrite() throws Exception {
		List<String> values = new ArrayList<>(createValues("/config/shop", 250));
		values.addAll(createValues("/config/shop,dev", 3));
		values.addAll(createValues("/config/shop/nested", 3));
		this.nodes.write("/config/shop/added0", "0");
		backUpDuring((round) -> {
			List<Op> step = new ArrayList<>(set(values, "" + round));
			if (round <= 1_000) {
				step.add(Op.create("/config/shop/added" + round, bytes("0"), Ids.OPEN_ACL_UNSAFE,
						CreateMode.PERSISTENT));
			}
			return step;
		}, (saved) -> {
			int round = Integer.parseInt(text(znode(saved, values.get(0))));
			assertThat(values).map(saved::get).map(WholeStepsTests::text).containsOnly("" + round);
			assertThat(saved.keySet()).filteredOn((path) -> path.contains("added")).hasSize(1 + Math.min(round, 1_000));
		});
	}

	@Test
	void anInstanceAndItsRecordAreFromOneMoment() throws Exception {
		String instance = "/servers/db0000000001";
		byte[] data = bytes(Nodes.instance("db", 5432, "UP").replace("\"x\"", "\"rest-" + UUID.randomUUID() + "\""));
		String record = requireNonNull(CheckedInstances.recordOf(ROOTS.instances(), instance, data));
		this.nodes.write(instance, "");
		this.nodes.write(record, "");
		List<Op> both = List.of(Op.setData(instance, data, -1), Op.setData(record, data, -1));
		this.nodes.commit(both);
		backUpDuring((round) -> both, (saved) -> assertThat(znode(saved, instance).stat().getMzxid())
			.isEqualTo(znode(saved, record).stat().getMzxid()));
	}

	@Test
	void aBackupHasTheAclOfEachZnodeAndTheDifferenceBetweenNoDataAndEmptyData() throws Exception {
		List<String> records = createValues("/config/shop", 3);
		List<ACL> readOnly = new ArrayList<>(List.of(new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)));
		String other = "/config/shop/other";
		this.nodes.commit(List.of(Op.create(other, null, readOnly, CreateMode.PERSISTENT)));
		Map<String, StoredZnode> saved = contentOf(backUp());
		assertThat(znode(saved, other).acl()).isEqualTo(readOnly);
		assertThat(znode(saved, other).data()).isNull();
		assertThat(records).map((path) -> znode(saved, path).acl()).containsOnly(Ids.OPEN_ACL_UNSAFE);
	}

	@Test
	void backupAndRestoreReadInBatches() throws Exception {
		createValues("/config/shop", 1_200);
		createValues("/other", 500);
		long before = Site.requestsTo(this.ensemble);
		Path backup = backUp();
		assertThat(Site.requestsTo(this.ensemble) - before).isBetween(1_700L, 1_800L);
		before = Site.requestsTo(this.ensemble);
		assertThat(restore(backup, false).changed().count()).isZero();
		assertThat(Site.requestsTo(this.ensemble) - before).isLessThan(200);
	}

	@Test
	void anApplicationIsRestoredInOneTransactionOrNotAtAll() throws Exception {
		List<String> values = new ArrayList<>(createValues("/config/shop", 250));
		values.addAll(createValues("/config/shop,dev", 3));
		List<String> others = createValues("/config/cart", 2);
		Path backup = backUp();
		this.nodes.commit(set(values, "new"));
		this.nodes.commit(set(others, "new"));
		this.nodes.delete("/config/shop,dev");
		this.nodes.permit(values.get(7), Perms.READ | Perms.ADMIN);

		RestoreView plan = restore(backup, true);
		RestoreView refused = restore(backup, false);
		assertThat(refused).isEqualTo(plan);
		assertThat(refused.changed().paths()).containsExactlyInAnyOrderElementsOf(others);
		assertThat(refused.reasons().get(values.get(0))).contains(values.get(7), "may not write");
		assertThat(this.nodes.read(values.get(0), new Stat())).isEqualTo("new");

		this.nodes.permit(values.get(7), Perms.ALL);
		assertThat(restore(backup, false).split()).isEmpty();
		Map<String, StoredZnode> now = contentOf(backUp());
		assertThat(values).map(now::get).map(WholeStepsTests::text).containsOnly("0");
		assertThat(values.stream().map((path) -> znode(now, path).stat().getMzxid()).distinct()).hasSize(1);
	}

	@Test
	void anApplicationThatExceedsATransactionIsRestoredAndReported() throws Exception {
		List<String> values = createValues("/config/shop", 20);
		String large = "x".repeat(250_000);
		for (String path : values) {
			this.nodes.write(path, large);
		}
		Path backup = backUp();
		this.nodes.delete("/config");
		RestoreView plan = restore(backup, true);
		assertThat(plan.split()).containsExactly("/config/shop");
		assertThat(restore(backup, false)).isEqualTo(plan);
		for (String path : values) {
			assertThat(this.nodes.read(path, new Stat())).isEqualTo(large);
		}
	}

	private void backUpDuring(IntFunction<List<Op>> step, Consumer<Map<String, StoredZnode>> check) throws Exception {
		AtomicBoolean isStopped = new AtomicBoolean();
		FutureTask<Void> writer = new FutureTask<>(() -> {
			for (int round = 1; !isStopped.get(); round++) {
				this.nodes.commit(step.apply(round));
			}
			return null;
		});
		new Thread(writer, "writer").start();
		try {
			for (int i = 0; i < 8; i++) {
				check.accept(contentOf(backUp()));
			}
		}
		finally {
			isStopped.set(true);
			writer.get(1, TimeUnit.MINUTES);
		}
	}

	private static StoredZnode znode(Map<String, StoredZnode> content, String path) {
		return requireNonNull(content.get(path), path);
	}

	private List<String> createValues(String parent, int count) throws Exception {
		this.nodes.write(parent, "");
		this.nodes.addMany(parent + "/key", count);
		List<String> paths = IntStream.range(0, count).mapToObj((i) -> parent + "/key" + i).toList();
		this.nodes.commit(set(paths, "0"));
		return paths;
	}

	private static List<Op> set(List<String> paths, String value) {
		return paths.stream().map((path) -> Op.setData(path, bytes(value), -1)).toList();
	}

	private Path backUp() throws Exception {
		Path file = Files.createTempFile(this.folder, "backup", ".snapshot");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			this.backups.backUp(snapshot, Site.historyOf(this.connection), false);
			snapshot.transferTo(out);
		}
		return file;
	}

	private RestoreView restore(Path backup, boolean isDryRun) throws Exception {
		return this.backups.restore(backup, new Backups.Request("/config", false, true),
				isDryRun ? null : Site.record());
	}

	private static Map<String, StoredZnode> contentOf(Path backup) throws Exception {
		Map<String, StoredZnode> znodes = new HashMap<>();
		SnapshotReader.read(backup, (znode) -> assertThat(znodes.put(znode.path(), znode)).isNull());
		return znodes;
	}

	private static String text(StoredZnode znode) {
		return new String(znode.data(), StandardCharsets.UTF_8);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
