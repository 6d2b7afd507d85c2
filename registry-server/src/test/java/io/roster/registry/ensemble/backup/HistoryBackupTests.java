package io.roster.registry.ensemble.backup;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.LocalEnsemble;
import io.roster.http.problem.ProblemException;
import io.roster.registry.Nodes;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A backup reads the configuration's history without ACLs. Each test has its own chroot.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class HistoryBackupTests {

	private static final ZnodeRoots ROOTS = new ZnodeRoots("/servers", "/services", "/locks", "/config");

	private static final String SHOP = ZnodeRoots.CONFIG_HISTORY + "/shop";

	private static final DigestCredentials USER = new DigestCredentials("roster", UUID.randomUUID().toString());

	private static final List<ACL> CLOSED = aclOf(new ACL(Perms.ALL, USER.id()));

	private final LocalEnsemble ensemble = LocalEnsemble.start(1, LocalEnsemble.FAST);

	private final Nodes nodes = new Nodes(this.ensemble.connectString());

	@TempDir
	private Path folder;

	private Coordination connection;

	private ZooKeeper zooKeeper;

	@BeforeEach
	void connect() throws Exception {
		String chroot = "/" + UUID.randomUUID();
		this.nodes.write(chroot + ZnodeRoots.ROSTER, "");
		this.connection = Coordination.connect(this.ensemble.connectString() + chroot, Duration.ofSeconds(30),
				CoordinationOptions.defaults().withAccess(ZnodeAccess.as(USER)));
		assertThat(this.connection.awaitConnected(Duration.ofMinutes(1))).isTrue();
		this.zooKeeper = requireNonNull(this.connection.currentHandle());
		create(CLOSED, "/config", "/config/shop", ZnodeRoots.CONFIG_HISTORY, SHOP);
	}

	@AfterEach
	void disconnect() {
		this.connection.close();
	}

	@AfterAll
	void stop() {
		this.nodes.close();
		this.ensemble.close();
	}

	@Test
	void valuesWithTwoVersionsCostAtMostThreeRequestsForTenZnodes() throws Exception {
		for (int number = 0; number < 200; number++) {
			String history = SHOP + "/key" + number;
			create(CLOSED, "/config/shop/key" + number, history, history + "/v0", history + "/v1");
		}
		Snapshot mirrored = Site.historyOf(this.connection);
		long before = Site.requestsTo(this.ensemble);
		Map<String, StoredZnode> saved = backUp(mirrored, false);
		assertThat(saved).hasSize(806);
		assertThat(Site.requestsTo(this.ensemble) - before).isLessThanOrEqualTo(saved.size() * 3L / 10);
	}

	/** Escapes in JSON can make a record several times as large as its value. */
	@ParameterizedTest
	@CsvSource({ "350, 51200", "20, 900000" })
	void aHistoryThatExceedsOneReplyIsSaved(int count, int bytes) throws Exception {
		assertThat(count * bytes).isGreaterThan(Backups.MAX_REPLY_BYTES);
		create(CLOSED, SHOP + "/price");
		for (int number = 0; number < count; number++) {
			this.zooKeeper.create(SHOP + "/price/v", new byte[bytes], CLOSED, CreateMode.PERSISTENT_SEQUENTIAL);
		}
		assertThat(backUp(Site.historyOf(this.connection), false).values()).filteredOn((znode) -> znode.size() == bytes)
			.hasSize(count);
	}

	@Test
	void onlyTheHistoryIsSavedWithTheAclOfItsRoot() throws Exception {
		List<ACL> readable = aclOf(new ACL(Perms.ALL, USER.id()), new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE));
		String[] others = { "/config/shop/price", "/roster/configured", "/roster/configured/a", "/team", "/team/roster",
				"/team/roster/config" };
		create(readable, others);
		create(Ids.OPEN_ACL_UNSAFE, "/team/roster/config/shop", SHOP + "/mirrored");
		Snapshot mirrored = Site.historyOf(this.connection);
		create(Ids.OPEN_ACL_UNSAFE, SHOP + "/new");
		Map<String, List<ACL>> acls = new HashMap<>();
		backUp(mirrored, false).forEach((path, znode) -> acls.put(path, znode.acl()));
		assertThat(List.of(SHOP, SHOP + "/mirrored", SHOP + "/new")).map(acls::get).containsOnly(CLOSED);
		assertThat(List.of(others)).map(acls::get).containsOnly(readable);
		assertThat(acls).containsEntry("/team/roster/config/shop", Ids.OPEN_ACL_UNSAFE);
	}

	@Test
	void anOutdatedMirrorChangesNothingInTheFile() throws Exception {
		create(CLOSED, SHOP + "/empty", SHOP + "/price", SHOP + "/price/v0", SHOP + "/price/v1", SHOP + "/price/v2");
		Snapshot outdated = Site.historyOf(this.connection);
		create(CLOSED, SHOP + "/empty/v0", SHOP + "/price/v3", SHOP + "/new", SHOP + "/new/v0");
		this.zooKeeper.delete(SHOP + "/price/v0", -1);
		this.zooKeeper.delete(SHOP + "/price/v1", -1);
		this.zooKeeper.create(SHOP + "/price/v1", new byte[0], CLOSED, CreateMode.EPHEMERAL);
		this.zooKeeper.setData(SHOP + "/price/v2", new byte[3], -1);
		Map<String, StoredZnode> saved = backUp(outdated, false);
		assertThat(saved).containsKeys(SHOP + "/empty/v0", SHOP + "/price/v3", SHOP + "/new/v0")
			.doesNotContainKeys(SHOP + "/price/v0", SHOP + "/price/v1");
		StoredZnode changed = requireNonNull(saved.get(SHOP + "/price/v2"));
		assertThat(changed.data()).hasSize(3);
		assertThat(changed.stat().getMzxid()).isEqualTo(this.zooKeeper.exists(changed.path(), false).getMzxid());
	}

	@Test
	void anUnreadableRecordMakesTheBackupPartial() throws Exception {
		String hidden = SHOP + "/price/v0";
		create(CLOSED, SHOP + "/price", hidden, SHOP + "/price/v1");
		Snapshot mirrored = Site.historyOf(this.connection);
		this.zooKeeper.setACL(hidden, aclOf(new ACL(Perms.ADMIN, USER.id())), -1);
		assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> backUp(mirrored, false))
			.withMessageContaining(hidden);
		assertThat(backUp(mirrored, true)).containsKey(SHOP + "/price/v1").doesNotContainKey(hidden);
	}

	/** ZooKeeper's client calls {@code contains(null)}, which {@code List.of} rejects. */
	private static List<ACL> aclOf(ACL... entries) {
		return new ArrayList<>(List.of(entries));
	}

	private void create(List<ACL> acl, String... paths) throws Exception {
		List<Op> creations = new ArrayList<>();
		for (String path : paths) {
			creations.add(Op.create(path, new byte[0], acl, CreateMode.PERSISTENT));
		}
		this.zooKeeper.multi(creations);
	}

	private Map<String, StoredZnode> backUp(Snapshot mirrored, boolean isPartial) throws Exception {
		Path file = this.folder.resolve("backup");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			new Backups(this.connection, ROOTS, List.of(), EnsembleUse.EXCLUSIVE, Clock.systemUTC()).backUp(snapshot,
					mirrored, isPartial);
			snapshot.transferTo(out);
		}
		Map<String, StoredZnode> znodes = new HashMap<>();
		SnapshotReader.read(file, (znode) -> assertThat(znodes.put(znode.path(), znode)).isNull());
		return znodes;
	}

}
