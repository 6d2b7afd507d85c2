package io.roster.coordination;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import io.roster.coordination.znode.Znodes;
import io.roster.ensemble.FreePorts;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Closes each kind of mirror on a server in its own process.
 */
@Tag("slow")
class WatchRemovalTests {

	private static final Duration BOUND = Duration.ofSeconds(90);

	@TempDir
	Path folder;

	private int port;

	@ParameterizedTest(name = "ZooKeeper 3.8: {0}")
	@ValueSource(booleans = { true, false })
	void closedMirrorsLeaveNoErrorAndNoWatcherAndKeepOtherWatches(boolean old) throws Exception {
		Process server = startServer(old);
		try {
			// ZooKeeper may never answer a command that arrives while it starts.
			await().atMost(BOUND)
				.ignoreExceptions()
				.until(() -> ask("srvr", Duration.ofSeconds(2)).contains("Mode: standalone"));
			// ZooKeeper can log an error for a command that arrives while it starts.
			int startLength = Files.readString(log()).length();
			assertThat(ask("srvr").contains("version: 3.8.")).isEqualTo(old);
			try (Coordination owner = Coordination.connect("127.0.0.1:" + this.port, Duration.ofSeconds(30))) {
				assertThat(owner.awaitConnected(BOUND)).isTrue();
				assertThatAnUnsharedClientLeavesNoWatchOnTheServer(owner);
				openMirrors(owner, "/owned").forEach(Mirror::close);
				assertThatTheClientHasNoWatcher(owner);
				assertThatAWatchOfChildrenSurvives(owner);
				assertThatPersistentWatchesSurvive(owner, "/own-client");
				try (Coordination guest = Coordination.over(owner.client())) {
					assertThatPersistentWatchesSurvive(guest, "/shared-client");
				}
			}
			Expect.soon(() -> assertThat(ask("wchp")).isBlank());
			assertThat(Files.readString(log()).substring(startLength)).doesNotContain(" ERROR ");
		}
		finally {
			server.destroyForcibly().waitFor();
		}
	}

	private void assertThatAnUnsharedClientLeavesNoWatchOnTheServer(Coordination writer) throws Exception {
		writer.client().create().creatingParentsIfNeeded().forPath("/jobs/a");
		try (Coordination reader = Coordination.connect("127.0.0.1:" + this.port, Duration.ofSeconds(30))) {
			Mirror parts = Expect.loaded(reader.mirror("/jobs", MirrorOptions.subtreesOnDemand()));
			parts.read("a");
			assertThat(Znodes.inStepWith(parts).session()).isNotZero();
			Expect.soon(() -> assertThat(ask("wchp")).contains("/jobs/a"));
			Expect.loaded(reader.mirror("/jobs/a", MirrorOptions.withData())).close();
			Expect.loaded(reader.mirror("/tenant", MirrorOptions.withData())).close();
			Expect.soon(() -> assertThat(ask("wchp")).contains("/jobs/a").doesNotContain("/tenant"));
			parts.close();
			Expect.soon(() -> assertThat(ask("wchp")).isBlank());
		}
	}

	private List<Mirror> openMirrors(Coordination coordination, String root) throws Exception {
		coordination.client().create().creatingParentsIfNeeded().forPath(root + "/parts/a");
		coordination.client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath(root + "/own/a");
		Mirror tree = Expect.loaded(coordination.mirror(root + "/tree", MirrorOptions.withData()));
		Mirror own = Expect.loaded(coordination.mirror(root + "/own", MirrorOptions.ownNodes()));
		Mirror parts = Expect.loaded(coordination.mirror(root + "/parts", MirrorOptions.subtreesOnDemand()));
		parts.read("a");
		Expect.soon(() -> assertThat(ask("wchp")).contains(root + "/tree", root + "/own/a", root + "/parts/a"));
		return List.of(tree, own, parts);
	}

	private void assertThatAWatchOfChildrenSurvives(Coordination owner) throws Exception {
		owner.client().create().forPath("/watched");
		Mirror mirror = Expect.loaded(owner.mirror("/watched", MirrorOptions.subtreesOnDemand()));
		List<WatchedEvent> events = new CopyOnWriteArrayList<>();
		Objects.requireNonNull(owner.currentHandle()).getChildren("/watched", events::add);
		mirror.close();
		owner.client().create().forPath("/watched/a");
		Expect.soon(() -> assertThat(events).extracting(WatchedEvent::getType)
			.containsExactly(EventType.NodeChildrenChanged));
	}

	private void assertThatPersistentWatchesSurvive(Coordination coordination, String root) throws Exception {
		List<Mirror> mirrors = openMirrors(coordination, root);
		List<String> events = new CopyOnWriteArrayList<>();
		Watcher watcher = (event) -> events.add(event.getType() + " " + event.getPath().substring(root.length()));
		ZooKeeper handle = Objects.requireNonNull(coordination.currentHandle());
		handle.addWatch(root + "/tree", watcher, AddWatchMode.PERSISTENT_RECURSIVE);
		handle.addWatch(root + "/own/a", watcher, AddWatchMode.PERSISTENT);
		handle.addWatch(root + "/parts", watcher, AddWatchMode.PERSISTENT);
		handle.addWatch(root + "/parts/a", watcher, AddWatchMode.PERSISTENT_RECURSIVE);
		mirrors.forEach(Mirror::close);
		coordination.client().create().forPath(root + "/tree");
		for (String path : List.of("/own/a", "/parts", "/parts/a")) {
			coordination.client().setData().forPath(root + path);
		}
		Expect.soon(() -> assertThat(events).containsExactly("NodeCreated /tree", "NodeDataChanged /own/a",
				"NodeDataChanged /parts", "NodeDataChanged /parts/a"));
	}

	private void assertThatTheClientHasNoWatcher(Coordination coordination) throws Exception {
		ZooKeeper handle = Objects.requireNonNull(coordination.currentHandle());
		for (String name : List.of("getExistWatches", "getPersistentWatches", "getPersistentRecursiveWatches")) {
			Method getter = ZooKeeper.class.getDeclaredMethod(name);
			getter.setAccessible(true);
			Expect.soon(() -> assertThat((List<?>) getter.invoke(handle)).isEmpty());
		}
	}

	private Process startServer(boolean old) throws IOException {
		this.port = FreePorts.next();
		List<String> classPath = new ArrayList<>(
				List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
		if (old) {
			classPath.removeIf((entry) -> new File(entry).getName().matches("zookeeper(-jute)?-3\\..*"));
			classPath.add("target/zookeeper-old/zookeeper.jar");
			classPath.add("target/zookeeper-old/zookeeper-jute.jar");
		}
		Path configuration = Files.writeString(this.folder.resolve("zoo.cfg"), """
				dataDir=%s
				clientPort=%d
				clientPortAddress=127.0.0.1
				admin.enableServer=false
				4lw.commands.whitelist=srvr,wchp
				""".formatted(this.folder.toString().replace(File.separatorChar, '/'), this.port));
		return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", String.join(File.pathSeparator, classPath),
				ZooKeeperServerMain.class.getName(), configuration.toString())
			.redirectErrorStream(true)
			.redirectOutput(log().toFile())
			.start();
	}

	private Path log() {
		return this.folder.resolve("server.log");
	}

	private String ask(String command) throws IOException {
		return ask(command, Duration.ofSeconds(30));
	}

	private String ask(String command, Duration timeout) throws IOException {
		try (Socket socket = new Socket("127.0.0.1", this.port)) {
			socket.setSoTimeout((int) timeout.toMillis());
			socket.getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
	}

}
