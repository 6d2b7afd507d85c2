package io.roster.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.roster.coordination.connection.Elections;
import io.roster.coordination.path.Paths;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares distant mirrors of each kind with ZooKeeper's transactions, while the tree
 * changes without a pause, and other mirrors of the client are opened and closed.
 * {@code -Dmirror.seeds} sets the number of histories. A seed repeats the changes and the
 * delay, but not their timing.
 */
@Tag("slow")
class MirrorRandomChangesTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String OWN_WATCH = "/watched-by-the-program";

	private static final List<MirrorOptions> KINDS = List.of(MirrorOptions.namesOnly(), MirrorOptions.withData(),
			MirrorOptions.onDemand(UnaryOperator.identity()), MirrorOptions.subtreesOnDemand());

	private final List<Observer> observers = new ArrayList<>();

	static LongStream seeds() {
		return LongStream.range(0, Long.getLong("mirror.seeds", 2));
	}

	@Test
	void mirrorsAgreeWithZooKeeperWhileChangesGoOn() throws Exception {
		play(0);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	@Tag("variant")
	void mirrorsAgreeWithZooKeeperInSeveralHistories(long seed) throws Exception {
		play(seed);
	}

	private void play(long seed) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				TcpProxy link = new TcpProxy(ensemble.connectString());
				CuratorFramework writer = new ObservedHandles(false).client(ensemble.connectString(), BOUND)) {
			link.delay(Duration.ofMillis(20 - 3 * (seed % 7)));
			ChangingTree tree = new ChangingTree(writer, "/tree", seed);
			try {
				for (MirrorOptions options : KINDS) {
					this.observers.add(new Observer(tree, link, options, true));
					if (options.data()) {
						this.observers.add(new Observer(tree, link, options, false));
					}
				}
				readAndReconnect(tree, link);
				for (Observer observer : this.observers) {
					observer.verify();
				}
			}
			finally {
				this.observers.forEach(Observer::close);
			}
		}
	}

	private void readAndReconnect(ChangingTree tree, TcpProxy link) {
		for (String part : ChangingTree.PARTS) {
			this.observers.forEach((each) -> each.mirror.read(part));
			this.observers.forEach(Observer::replaceNeighbour);
			changeUntil(tree, () -> this.observers.stream().allMatch((each) -> each.parts.contains(part)));
		}
		breakConnections(tree, link, Observer::replaceNeighbour);
		breakConnections(tree, link, Observer::removeOwnWatch);
		tree.change(1);
	}

	/** The requests of the action are in flight when the connections break. */
	private void breakConnections(ChangingTree tree, TcpProxy link, Consumer<Observer> action) {
		Map<Observer, Integer> fullReads = new HashMap<>();
		this.observers.forEach((each) -> fullReads.put(each, each.fullReads()));
		link.keepRequests();
		this.observers.forEach(action);
		link.cut();
		tree.change(3);
		link.mend();
		changeUntil(tree,
				() -> fullReads.entrySet()
					.stream()
					.allMatch((before) -> before.getKey().fullReads() > before.getValue()));
	}

	private void changeUntil(ChangingTree tree, BooleanSupplier condition) {
		Awaitility.await().atMost(BOUND).pollInSameThread().pollInterval(Duration.ofMillis(5)).until(() -> {
			tree.change(3);
			this.observers.forEach(Observer::observeCaughtUp);
			return condition.getAsBoolean();
		});
	}

	/**
	 * A snapshot, and what it may contain.
	 *
	 * @param parts the parts that had been read
	 * @param fromZxid the transaction that the snapshot must reflect
	 * @param toZxid the last transaction that the client had seen
	 */
	private record Observation(Snapshot snapshot, Set<String> parts, long fromZxid, long toZxid) {
	}

	/** A mirror with its own session, and all that it has published. */
	private static final class Observer {

		private final List<Observation> observations = new CopyOnWriteArrayList<>();

		private final List<CompletableFuture<?>> waits = new ArrayList<>();

		private final Set<String> parts = ConcurrentHashMap.newKeySet();

		private final Recorder recorder = new Recorder();

		private final ChangingTree tree;

		private final boolean eventsHaveZxids;

		private final CuratorFramework client;

		private final ZooKeeper handle;

		private final Coordination coordination;

		private final Mirror mirror;

		private Mirror neighbour;

		Observer(ChangingTree tree, TcpProxy link, MirrorOptions options, boolean eventsHaveZxids) throws Exception {
			this.tree = tree;
			this.eventsHaveZxids = eventsHaveZxids;
			this.client = new ObservedHandles(!eventsHaveZxids).client(link.connectString(), BOUND);
			this.handle = this.client.getZookeeperClient().getZooKeeper();
			this.coordination = Coordination.over(this.client);
			this.mirror = this.coordination.mirror(tree.root(), options);
			this.mirror.subscribe(this::onEvent);
			this.neighbour = this.coordination.mirror("/neighbour", options);
			this.client.checkExists().watched().forPath(OWN_WATCH);
		}

		/** Closes another mirror of the same client, and opens the next. */
		void replaceNeighbour() {
			this.neighbour.close();
			this.neighbour = this.coordination.mirror("/neighbour", this.mirror.options());
		}

		/** If this request is lost, the client reports no {@code Disconnected}. */
		void removeOwnWatch() {
			this.handle.removeAllWatches(OWN_WATCH, WatcherType.Any, true, (rc, path, context) -> {
			}, null);
		}

		private void onEvent(MirrorEvent event) {
			if (event instanceof MirrorEvent.PartsRead read) {
				this.parts.addAll(read.parts());
			}
			else if (this.mirror.options().partOf() == null) {
				this.parts.addAll(ChangingTree.PARTS);
			}
			if (this.eventsHaveZxids) {
				observe(event.snapshot(), event.snapshot().revision());
			}
			this.recorder.onEvent(event);
		}

		private void observe(Snapshot snapshot, long fromZxid) {
			long toZxid = Math.max(Elections.lastZxid(this.handle), this.tree.lastZxid());
			this.observations
				.add(new Observation(snapshot, Set.copyOf(this.parts), fromZxid, Math.max(fromZxid, toZxid)));
		}

		int fullReads() {
			return this.recorder.all(MirrorEvent.Synced.class).size();
		}

		void observeCaughtUp() {
			long acknowledged = this.tree.lastZxid();
			CompletableFuture<Boolean> synced = new CompletableFuture<>();
			this.waits.add(synced.thenCompose((isAnswered) -> this.mirror.caughtUp().thenRun(() -> {
				if (isAnswered && this.mirror.handle() != null) {
					observe(this.mirror.snapshot(), acknowledged);
				}
			})));
			this.handle.sync("/", (rc, path, context) -> synced.complete(rc == 0), null);
		}

		void verify() throws Exception {
			Expect.soon(
					() -> assertThat(this.mirror.snapshot().revision()).as("%s", this).isEqualTo(this.tree.lastZxid()));
			observeCaughtUp();
			for (CompletableFuture<?> wait : this.waits) {
				wait.get(BOUND.toSeconds(), TimeUnit.SECONDS);
			}
			verifyExact(this.mirror.snapshot());
			assertThat(this.observations).isNotEmpty();
			for (Observation observation : this.observations) {
				if (this.mirror.options().data()) {
					verifyNotOlder(observation);
				}
				else {
					assertThat(observation.snapshot().revision()).isGreaterThanOrEqualTo(observation.fromZxid());
					verifyExact(observation.snapshot());
				}
			}
			if (this.eventsHaveZxids) {
				assertThat(this.recorder.events().stream().map((event) -> event.snapshot().revision())).isSorted();
				assertThat(this.recorder.all(MirrorEvent.Synced.class)).noneMatch(MirrorEvent.Synced::rebuilt);
			}
			if (this.mirror.options().partOf() == null) {
				verifyReportedChanges();
			}
		}

		private void verifyExact(Snapshot snapshot) {
			Map<String, Long> expected = new HashMap<>();
			this.tree.stateAt(snapshot.revision()).forEach((path, stat) -> expected.put(path, stat.getCzxid()));
			Map<String, Long> actual = new HashMap<>();
			nodesOf(snapshot, this.tree.root()).forEach((node) -> actual.put(node.path(), node.czxid()));
			assertThat(actual).as("%s, %s", this, snapshot).isEqualTo(expected);
			assertThat(snapshot.size()).isEqualTo(expected.size() - 1);
		}

		/**
		 * A read can show a later state of its node than the event, or find it deleted.
		 */
		private void verifyNotOlder(Observation observation) {
			Map<String, Stat> expected = this.tree.stateAt(observation.fromZxid());
			List<String> wrong = new ArrayList<>();
			for (String part : observation.parts()) {
				String top = Paths.child(this.tree.root(), part);
				for (Node node : nodesOf(observation.snapshot(), top)) {
					Stat stat = Objects.requireNonNull(node.stat(), node::path);
					Stat then = expected.get(node.path());
					long oldestZxid = (then != null) ? then.getMzxid() : observation.fromZxid();
					if (stat.getMzxid() < oldestZxid && !isDeletedLater(node.path(), observation)) {
						wrong.add("outdated " + node.path());
					}
				}
				for (String path : expected.keySet()) {
					boolean isMissing = path.startsWith(top) && observation.snapshot().node(path).isEmpty();
					if (isMissing && !isDeletedLater(path, observation)) {
						wrong.add("missing " + path);
					}
				}
			}
			assertThat(wrong).as("%s, %s", this, observation).isEmpty();
		}

		private boolean isDeletedLater(String path, Observation observation) {
			return this.tree.stateAt(observation.fromZxid()).containsKey(path)
					&& this.tree.isDeleted(path, observation.fromZxid(), observation.toZxid());
		}

		private void verifyReportedChanges() {
			Set<String> paths = new HashSet<>();
			for (NodeChange change : this.recorder.changes()) {
				Node node = change.node();
				boolean wasKnown = (change instanceof NodeChange.Deleted) ? paths.remove(node.path())
						: !paths.add(node.path());
				assertThat(wasKnown).as("%s, %s", this, change).isNotEqualTo(change instanceof NodeChange.Created);
				if (this.mirror.options().data()) {
					int version = Objects.requireNonNull(node.stat()).getVersion();
					assertThat(node.data()).isEqualTo(ChangingTree.dataOf(version));
				}
			}
			assertThat(paths).isEqualTo(this.tree.stateAt(this.tree.lastZxid()).keySet());
		}

		private static List<Node> nodesOf(Snapshot snapshot, String top) {
			List<Node> nodes = new ArrayList<>();
			snapshot.node(top).ifPresent(nodes::add);
			snapshot.children(top).forEach((child) -> nodes.addAll(nodesOf(snapshot, child.path())));
			return nodes;
		}

		void close() {
			this.coordination.close();
			this.client.close();
		}

		@Override
		public String toString() {
			return this.mirror.options() + (this.eventsHaveZxids ? "" : " of an old server");
		}

	}

}
