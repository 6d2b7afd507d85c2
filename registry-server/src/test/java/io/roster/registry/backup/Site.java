package io.roster.registry.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.LockKind;
import io.roster.locks.replica.ClockedLocks;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.registry.ZnodeRoots;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/** A real ensemble with two replicas of the locks, and what an operator does to them. */
final class Site implements AutoCloseable {

	private static final ZnodeRoots ROOTS = new ZnodeRoots("/servers", "/services", "/locks", "/config");

	/** A rebuilt ensemble refuses a client until its session has ended. */
	private static final Duration SESSION = Duration.ofSeconds(2);

	private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

	private final Clock clock = new Clock() {

		@Override
		public Instant instant() {
			return Objects.requireNonNull(Site.this.now.get());
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			return this;
		}

	};

	private final Path folder;

	private final LocalEnsemble ensemble;

	private final List<Coordination> connections = new ArrayList<>();

	private final List<ZooKeeperLocks> replicas = new ArrayList<>();

	Site(Path folder) throws IOException {
		this.folder = folder;
		this.ensemble = LocalEnsemble.start(1, Files.createDirectory(folder.resolve("ensemble")), LocalEnsemble.FAST);
	}

	/** Repeats a call while sessions end and begin, as a client does. */
	static <T> T patiently(Callable<T> call) {
		return Awaitility.await()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.until(call, (result) -> true);
	}

	void pass(Duration time) {
		this.now.updateAndGet((before) -> before.plus(time));
	}

	ZooKeeperLocks replica(int number) {
		return this.replicas.get(number);
	}

	void startReplicas(int fencingEpoch) {
		stopReplicas();
		for (int i = 0; i < 2; i++) {
			Coordination connection = Coordination.connect(this.ensemble.connectString(), SESSION);
			this.connections.add(connection);
			this.replicas.add(ClockedLocks.over(connection, fencingEpoch, this.clock));
		}
		awaitReplicas();
	}

	/** A declaration follows a sync, and all that the replica has sent before. */
	void awaitReplicas() {
		for (int round = 0; round < 2; round++) {
			this.replicas.forEach((replica) -> patiently(() -> replica.declare("barrier", LockKind.MUTEX).get()));
		}
	}

	void stopReplicas() {
		this.replicas.forEach(ZooKeeperLocks::close);
		this.connections.forEach(Coordination::close);
		this.replicas.clear();
		this.connections.clear();
	}

	/**
	 * Restarts the machine, whose clock has moved meanwhile. The member reads the real
	 * clock, so its last transaction gets that age.
	 */
	void bootAfter(Duration time) throws IOException {
		stopReplicas();
		this.ensemble.stop(1);
		try (FileTxnLog log = new FileTxnLog(volume().resolve("version-2").toFile())) {
			long zxid = log.getLastLoggedZxid() + 1;
			TxnHeader header = new TxnHeader(0, 0, zxid, System.currentTimeMillis() - time.toMillis(), OpCode.error);
			log.append(new Request(0, 0, OpCode.error, header, new ErrorTxn(0), zxid));
			log.commit();
		}
		pass(time);
		this.ensemble.start(1, false);
		startReplicas(0);
	}

	Path copyVolume() throws IOException {
		Path copy = Files.createTempDirectory(this.folder, "volume");
		this.ensemble.stop(1);
		FileSystemUtils.copyRecursively(volume(), copy);
		this.ensemble.start(1, false);
		return copy;
	}

	/** The volume comes back from a copy, or empty. */
	void loseVolume(@Nullable Path copy) throws IOException {
		this.ensemble.stop(1);
		if (copy != null) {
			FileSystemUtils.deleteRecursively(volume());
			FileSystemUtils.copyRecursively(copy, volume());
		}
		this.ensemble.start(1, copy == null);
	}

	private Path volume() {
		return this.folder.resolve("ensemble/member-1");
	}

	Path backUp() throws Exception {
		Path file = Files.createTempFile(this.folder, "backup", ".snapshot");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			connected((connection) -> new Backups(connection, ROOTS, List.of(), this.clock).backUp(snapshot, false));
			snapshot.transferTo(out);
		}
		return file;
	}

	RestoreView restore(Path backup, boolean isDryRun) throws Exception {
		return connected((connection) -> new Backups(connection, ROOTS, List.of(), this.clock).restore(backup,
				new Backups.Request(null, false, true), isDryRun ? null : record()));
	}

	void raiseTokens() throws Exception {
		connected((connection) -> {
			new Backups(connection, ROOTS, List.of(), this.clock).raiseTokens(record());
			return true;
		});
	}

	private static Op record() {
		return Op.create("/roster/changes/change-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
	}

	/** Has ZooKeeper number a znode, and deletes it, as a generator of ids does. */
	int takeNumber() throws Exception {
		return connected((connection) -> {
			String path = connection.client()
				.create()
				.creatingParentsIfNeeded()
				.withMode(CreateMode.PERSISTENT_SEQUENTIAL)
				.forPath("/orders/n");
			connection.client().delete().forPath(path);
			return Integer.parseInt(path.substring("/orders/n".length()));
		});
	}

	private <T> T connected(Task<T> task) throws Exception {
		try (Coordination connection = Coordination.connect(this.ensemble.connectString(), Duration.ofSeconds(30))) {
			if (!connection.awaitConnected(Duration.ofMinutes(1))) {
				throw new AssertionError("no connection");
			}
			return task.with(connection);
		}
	}

	@Override
	public void close() {
		stopReplicas();
		this.ensemble.close();
	}

	private interface Task<T> {

		T with(Coordination connection) throws Exception;

	}

}
