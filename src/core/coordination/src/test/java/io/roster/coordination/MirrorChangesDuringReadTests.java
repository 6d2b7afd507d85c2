package io.roster.coordination;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.util.Collections.singletonList;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes that arrive at chosen moments of a full read.
 */
@Tag("slow")
class MirrorChangesDuringReadTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static LocalEnsemble ensemble;

	private static CuratorFramework writer;

	private final String root = "/" + UUID.randomUUID();

	private final ObservedHandles handles = new ObservedHandles(false);

	private TcpProxy link;

	private CuratorFramework client;

	private Coordination coordination;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
		writer = new ObservedHandles(false).client(ensemble.connectString(), BOUND);
	}

	@AfterAll
	static void stopEnsemble() {
		writer.close();
		ensemble.close();
	}

	@BeforeEach
	void connect() {
		this.link = new TcpProxy(ensemble.connectString());
		this.client = this.handles.client(this.link.connectString(), BOUND);
		this.coordination = Coordination.over(this.client);
	}

	@AfterEach
	void stop() {
		this.coordination.close();
		this.client.close();
		this.link.close();
	}

	@ParameterizedTest
	@CsvSource({ "true, 5", "true, 50", "false, 5", "false, 50" })
	void roundTripsDoNotDependOnTheRateOfChanges(boolean data, int changesPerRoundTrip) throws Exception {
		ChangingTree tree = new ChangingTree(writer, this.root, 1);
		AtomicInteger roundTrips = new AtomicInteger();
		this.link.keepAnswers();
		Mirror mirror = this.coordination.mirror(this.root, new MirrorOptions(data, false));
		this.handles.beforeRequest((request) -> {
			boolean isRead = request.equals("multi") || request.startsWith("getData");
			if (isRead && !mirror.snapshot().loaded() && roundTrips.incrementAndGet() < 20) {
				tree.change(changesPerRoundTrip);
			}
		});
		this.link.mend();
		Expect.loaded(mirror);
		// Four levels are read, three are listed, and the last round reads and lists
		// once.
		assertThat(roundTrips).hasValueBetween(7, 9);
		Expect.soon(() -> assertThat(mirror.snapshot().revision()).isEqualTo(tree.lastZxid()));
	}

	@Test
	void caughtUpWaitsForTheEventsOfTheLastRound() throws Exception {
		Mirror mirror = holdLastRound(MirrorOptions.withData());
		long revisionOfWalk = writer.checkExists().forPath(this.root + "/new").getCzxid();
		writer.create().forPath(this.root + "/late");
		writer.setData().forPath(this.root + "/new");
		awaitEvents();
		CompletableFuture<Snapshot> caughtUp = mirror.caughtUp().thenApply((done) -> mirror.snapshot());
		awaitEvents();
		this.handles.releaseReads();
		assertThat(caughtUp.get(30, TimeUnit.SECONDS).node(this.root + "/late")).isPresent();
		assertThat(mirror.firstSnapshot().get().revision()).isEqualTo(revisionOfWalk);
	}

	@Test
	@Tag("variant")
	void caughtUpCompletesIfTheLastRoundLosesTheConnection() throws Exception {
		Mirror mirror = holdLastRound(MirrorOptions.withData());
		writer.create().forPath(this.root + "/late");
		awaitEvents();
		CompletableFuture<Void> caughtUp = mirror.caughtUp();
		awaitEvents();
		this.link.breakConnections();
		assertThat(caughtUp).succeedsWithin(BOUND);
	}

	@Test
	void aReplacedNodeStaysUntilItsSuccessorIsRead() throws Exception {
		Mirror mirror = holdLastRound(MirrorOptions.withData());
		Recorder recorder = new Recorder();
		mirror.subscribe(recorder);
		writer.create().forPath(this.root + "/successor");
		writer.delete().forPath(this.root + "/old");
		this.handles.releaseReads();
		Expect.names(mirror, "new", "successor");
		assertThat(recorder.events()).isNotEmpty().allMatch((event) -> event.snapshot().size() >= 2);
	}

	/** The locks conclude from the stat that they know all nodes of a queue. */
	@Test
	void aMirrorOfNamesHasEveryChildThatAStatCounts() throws Exception {
		Mirror mirror = holdLastRound(MirrorOptions.namesOnly());
		String lock = this.root + "/new";
		writer.create().forPath(lock + "/visible");
		writer.create().withACL(singletonList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE))).forPath(lock + "/hidden");
		this.handles.releaseReads();
		Snapshot first = mirror.firstSnapshot().get(30, TimeUnit.SECONDS);
		assertThat(Objects.requireNonNull(first.node(lock).orElseThrow().stat()).getNumChildren()).isEqualTo(2);
		assertThat(first.children(lock)).extracting(Node::name).containsExactly("hidden", "visible");
	}

	/** The locks conclude from the root's stat that an installation is new. */
	@Test
	void aRootThatIsCreatedDuringTheReadHasItsStat() throws Exception {
		writer.create().forPath(this.root);
		this.handles.hold("exists " + this.root);
		Mirror mirror = this.coordination.mirror(this.root + "/locks", MirrorOptions.namesOnly());
		awaitRequest("exists " + this.root);
		writer.create().forPath(mirror.root());
		this.handles.releaseReads();
		assertThat(Expect.loaded(mirror).snapshot().node(mirror.root()).orElseThrow().stat()).isNotNull();
	}

	/** Lets the walk read the node "old", and holds the read of the node "new". */
	private Mirror holdLastRound(MirrorOptions options) throws Exception {
		writer.create().creatingParentsIfNeeded().forPath(this.root + "/old");
		this.handles.hold("getData " + this.root + "/");
		Mirror mirror = this.coordination.mirror(this.root, options);
		awaitRequest("getData " + this.root + "/old");
		writer.create().forPath(this.root + "/new");
		this.handles.releaseFirstRead();
		awaitRequest("getData " + this.root + "/new");
		return mirror;
	}

	private void awaitRequest(String request) {
		Expect.soon(() -> assertThat(this.handles.requests()).contains(request));
	}

	private void awaitEvents() throws Exception {
		CompletableFuture<Integer> answer = new CompletableFuture<>();
		ZooKeeper handle = this.client.getZookeeperClient().getZooKeeper();
		handle.sync("/", (rc, path, context) -> answer.complete(rc), null);
		assertThat(answer).succeedsWithin(BOUND).isEqualTo(0);
	}

}
