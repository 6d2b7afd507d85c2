package io.roster.registry.ensemble.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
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
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Snapshot;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.acl.AclKeeper;
import io.roster.coordination.acl.AclPlan;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.LockKind;
import io.roster.locks.replica.ClockedLocks;
import io.roster.locks.replica.ZooKeeperLocks;
import io.roster.registry.access.acl.AclProperties.Team;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real ensemble with two replicas of the locks and one for each team, and what an
 * operator does to them.
 */
final class Site implements AutoCloseable {

	static final List<Team> TEAMS = List.of(new Team("/blue", "blue", UUID.randomUUID().toString()),
			new Team("/old/red", "red", UUID.randomUUID().toString()));

	private static final DigestCredentials USER = new DigestCredentials("roster", UUID.randomUUID().toString());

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

	/** ZooKeeper's client pauses when it closes, so connections close side by side. */
	private final List<CompletableFuture<Void>> closing = new ArrayList<>();

	Site(Path folder) throws Exception {
		this.folder = folder;
		this.ensemble = LocalEnsemble.start(1, Files.createDirectory(folder.resolve("ensemble")), LocalEnsemble.FAST);
		createTeams();
	}

	/** As registry-server does for the teams in its properties. */
	private void createTeams() throws Exception {
		connected((connection) -> {
			AclPlan plan = AclPlan.of(connection.access());
			for (Team team : TEAMS) {
				plan = plan.withOwner(team.strippedPath(), team.user());
			}
			return new AclKeeper(connection, plan).converge().get();
		});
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

	ZooKeeperLocks replica(Team team) {
		return replica(2 + TEAMS.indexOf(team));
	}

	RunningApplication startApplication() {
		return new RunningApplication(this, this.ensemble.connectString(), SESSION, USER);
	}

	void push(String name, String value) throws Exception {
		connected((connection) -> connection.client()
			.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.forPath(RunningApplication.VALUES + name, value.getBytes(StandardCharsets.UTF_8)));
	}

	void startReplicas(int fencingEpoch) {
		stopReplicas();
		for (int i = 0; i < 2; i++) {
			this.connections.add(connect("", USER, SESSION));
		}
		TEAMS.forEach((team) -> this.connections.add(connect(team.strippedPath(), team.user(), SESSION)));
		this.connections.forEach((each) -> this.replicas.add(ClockedLocks.over(each, fencingEpoch, this.clock)));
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
		this.connections.forEach(this::beginToClose);
		this.closing.forEach(CompletableFuture::join);
		this.replicas.clear();
		this.connections.clear();
	}

	/** Restarts the machine, whose clock has moved meanwhile. */
	void bootAfter(Duration time) {
		stopReplicas();
		this.ensemble.stop(1);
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
	void loseVolume(@Nullable Path copy) throws Exception {
		this.ensemble.stop(1);
		if (copy != null) {
			FileSystemUtils.deleteRecursively(volume());
			FileSystemUtils.copyRecursively(copy, volume());
		}
		this.ensemble.start(1, copy == null);
		createTeams();
	}

	private Path volume() {
		return this.folder.resolve("ensemble/member-1");
	}

	Path backUp() throws Exception {
		Path file = Files.createTempFile(this.folder, "backup", ".snapshot");
		try (SnapshotWriter snapshot = new SnapshotWriter(); OutputStream out = Files.newOutputStream(file)) {
			connected((connection) -> new Backups(connection, ROOTS, TEAMS, EnsembleUse.EXCLUSIVE, this.clock)
				.backUp(snapshot, historyOf(connection), false));
			snapshot.transferTo(out);
		}
		return file;
	}

	/** Mirrors the configuration's history once, with the options of registry-server. */
	static Snapshot historyOf(Coordination connection) throws Exception {
		try (Mirror mirror = connection.mirror(ZnodeRoots.CONFIG_HISTORY, MirrorOptions.withDataOfLastChildren(2))) {
			return mirror.firstSnapshot().get(1, TimeUnit.MINUTES);
		}
	}

	/** Asks the only member, because all members in a JVM share their metrics. */
	static long requestsTo(LocalEnsemble ensemble) throws Exception {
		String[] address = ensemble.connectString().split(":", -1);
		String answer = FourLetterWordMain.send4LetterWord(address[0], Integer.parseInt(address[1]), "srvr");
		Matcher received = Pattern.compile("Received: (\\d+)").matcher(answer);
		assertThat(received.find()).as(answer).isTrue();
		return Long.parseLong(received.group(1));
	}

	RestoreView restore(Path backup, boolean isDryRun) throws Exception {
		return restore(backup, EnsembleUse.EXCLUSIVE, isDryRun);
	}

	RestoreView restore(Path backup, EnsembleUse use, boolean isDryRun) throws Exception {
		return connected((connection) -> new Backups(connection, ROOTS, TEAMS, use, this.clock).restore(backup,
				new Backups.Request(null, false, true), isDryRun ? null : record()));
	}

	void raiseTokens() throws Exception {
		connected((connection) -> {
			new Backups(connection, ROOTS, TEAMS, EnsembleUse.EXCLUSIVE, this.clock).raiseTokens(record());
			return true;
		});
	}

	static Op record() {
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
		Coordination connection = connect("", USER, Duration.ofSeconds(30));
		try {
			if (!connection.awaitConnected(Duration.ofMinutes(1))) {
				throw new AssertionError("no connection");
			}
			return task.with(connection);
		}
		finally {
			beginToClose(connection);
		}
	}

	private Coordination connect(String chroot, DigestCredentials user, Duration session) {
		return Coordination.connect(this.ensemble.connectString() + chroot, session,
				CoordinationOptions.defaults().withAccess(ZnodeAccess.as(user)));
	}

	private void beginToClose(Coordination connection) {
		this.closing.add(CompletableFuture.runAsync(connection::close, (task) -> new Thread(task).start()));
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
