package io.roster.coordination;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Servers before 3.9 send events without a zxid; the mirror reads what they do not say.
 */
@Tag("slow")
class OldServerMirrorTests {

	private static LocalEnsemble ensemble;

	private static CuratorFramework writer;

	private final ObservedHandles handles = new ObservedHandles(true);

	private final Recorder recorder = new Recorder();

	private CuratorFramework client;

	private Coordination coordination;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
		writer = new ObservedHandles(false).client(ensemble.connectString(), Clients.SESSION);
	}

	@AfterAll
	static void stopEnsemble() {
		writer.close();
		ensemble.close();
	}

	@BeforeEach
	void start() throws Exception {
		writer.create().forPath("/old");
		this.client = this.handles.client(ensemble.connectString(), Clients.SESSION);
		this.coordination = Coordination.over(this.client);
	}

	@AfterEach
	void stop() throws Exception {
		this.coordination.close();
		this.client.close();
		writer.delete().deletingChildrenIfNeeded().forPath("/old");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void changesAreFollowedAndTheRevisionIsLearned(boolean data) throws Exception {
		Mirror mirror = follow(new MirrorOptions(data, false));
		writer.create().forPath("/old/a", Expect.bytes("1"));
		long created = writer.checkExists().forPath("/old/a").getCzxid();
		Expect.soon(() -> assertThat(mirror.snapshot().revision()).isEqualTo(created));
		assertThat(mirror.snapshot().node("/old/a").orElseThrow().czxid()).isEqualTo(created);
		writer.setData().forPath("/old/a", Expect.bytes("2"));
		long changed = writer.checkExists().forPath("/old/a").getMzxid();
		Expect.soon(() -> assertThat(mirror.snapshot().revision()).isEqualTo(changed));
		writer.delete().forPath("/old/a");
		long deleted = writer.checkExists().forPath("/old").getPzxid();
		Expect.soon(() -> assertThat(mirror.snapshot().revision()).isEqualTo(deleted));
		Expect.soon(
				() -> assertThat(this.recorder.words()).startsWith("+/old/a").contains("~/old/a").endsWith("-/old/a"));
	}

	@Test
	void aMirrorOfNamesHasAnOwnNodeAtTheCreateResponseAndReadsItsCzxidLater() throws Exception {
		Mirror mirror = follow(MirrorOptions.namesOnly());
		CompletableFuture<Node> atAnswer = new CompletableFuture<>();
		AsyncCallback.Create2Callback callback = (rc, path, context, name, stat) -> atAnswer
			.complete(mirror.snapshot().node(name).orElseThrow());
		Objects.requireNonNull(mirror.handle())
			.create("/old/n-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL, callback, null);
		Node node = atAnswer.get(30, TimeUnit.SECONDS);
		assertThat(node.czxid()).isEqualTo(Node.UNKNOWN);
		long czxid = writer.checkExists().forPath(node.path()).getCzxid();
		Expect.soon(() -> assertThat(mirror.snapshot().node(node.path()).orElseThrow().czxid()).isEqualTo(czxid));
		Expect.soon(() -> assertThat(this.recorder.words()).containsExactly("+" + node.path(), "~" + node.path()));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void noRevisionIsUsedForTwoStates(boolean data) throws Exception {
		Mirror mirror = follow(new MirrorOptions(data, false));
		for (int i = 0; i < 100; i++) {
			writer.create().inBackground().forPath("/old/n" + i);
			if (i >= 10) {
				writer.delete().inBackground().forPath("/old/n" + (i - 10));
			}
		}
		Expect.soon(() -> assertThat(mirror.snapshot().node("/old/n99")).isPresent());
		Expect.names(mirror, "n90", "n91", "n92", "n93", "n94", "n95", "n96", "n97", "n98", "n99");
		Expect.soon(() -> assertThat(mirror.snapshot().revision())
			.isEqualTo(writer.checkExists().forPath("/old").getPzxid()));
		List<Snapshot> states = this.recorder.events().stream().map(MirrorEvent::snapshot).distinct().toList();
		Set<Long> revisions = new HashSet<>();
		assertThat(states).allSatisfy((state) -> assertThat(revisions.add(state.revision())).isTrue());
	}

	@ParameterizedTest
	@CsvSource({ "true, false", "false, false", "true, true", "false, true" })
	void deletingTheNewestNodeDuringAFullReadIsNoLossOfData(boolean data, boolean deletesRoot) throws Exception {
		writer.create().creatingParentsIfNeeded().forPath("/old/tree/newest");
		writer.setData().forPath("/old/tree/newest", Expect.bytes("2"));
		Mirror mirror = follow("/old/tree", new MirrorOptions(data, false));
		long revision = mirror.snapshot().revision();
		this.handles.hold("getData /old/tree/newest");
		this.handles.requests().clear();
		readAgain(mirror);
		Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /old/tree/newest"));
		writer.delete().deletingChildrenIfNeeded().forPath(deletesRoot ? "/old/tree" : "/old/tree/newest");
		this.handles.releaseReads();
		MirrorEvent.Synced synced = awaitSynced();
		assertThat(synced.rebuilt()).isFalse();
		assertThat(synced.snapshot().revision()).isGreaterThan(revision);
	}

	/**
	 * The events of the last round are deferred, and with them the zxids of its reads.
	 */
	@Test
	void aRootThatComesBackDuringAFullReadIsNoLossOfData() throws Exception {
		writer.create().creatingParentsIfNeeded().forPath("/old/tree/newest");
		writer.setData().forPath("/old/tree/newest", Expect.bytes("2"));
		Mirror mirror = follow("/old/tree", MirrorOptions.withData());
		this.handles.hold("getData ");
		this.handles.requests().clear();
		readAgain(mirror);
		Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /old/tree"));
		this.handles.releaseFirstRead();
		Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /old/tree/newest"));
		writer.delete().deletingChildrenIfNeeded().forPath("/old/tree");
		writer.create().forPath("/old/tree");
		this.handles.requests().clear();
		this.handles.releaseFirstRead();
		Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /old/tree"));
		writer.create().forPath("/old/tree/deferred");
		this.handles.releaseReads();
		assertThat(awaitSynced().rebuilt()).isFalse();
		Expect.names(mirror, "deferred");
	}

	@Test
	void aDeletionDuringAFullReadDoesNotHideALossOfData() throws Exception {
		writer.create().creatingParentsIfNeeded().forPath("/old/tree/newest");
		Mirror mirror = follow("/old/tree", MirrorOptions.withData());
		this.handles.hold("getData /old/tree/newest");
		this.handles.requests().clear();
		// The mirror has seen transactions that the ensemble no longer has.
		Watch watch = watchOf(mirror);
		watch.runUnlessEnded(() -> watch.content.recordZxid(watch.content.newestZxid() + 100));
		readAgain(mirror);
		Expect.soon(() -> assertThat(this.handles.requests()).contains("getData /old/tree/newest"));
		writer.delete().forPath("/old/tree/newest");
		this.handles.releaseReads();
		assertThat(awaitSynced().rebuilt()).isTrue();
	}

	private static void readAgain(Mirror mirror) {
		Watch watch = watchOf(mirror);
		watch.runUnlessEnded(() -> watch.restart("a test asks for it"));
	}

	private static Watch watchOf(Mirror mirror) {
		return Objects.requireNonNull(((SubtreeMirror) mirror).watchInSyncOn(Objects.requireNonNull(mirror.handle())));
	}

	private MirrorEvent.Synced awaitSynced() {
		Expect.soon(() -> assertThat(this.recorder.all(MirrorEvent.Synced.class)).isNotEmpty());
		return this.recorder.all(MirrorEvent.Synced.class).get(0);
	}

	private Mirror follow(MirrorOptions options) throws Exception {
		return follow("/old", options);
	}

	private Mirror follow(String root, MirrorOptions options) throws Exception {
		Mirror mirror = Expect.loaded(this.coordination.mirror(root, options));
		mirror.subscribe(this.recorder);
		Expect.soon(() -> assertThat(this.recorder.events()).hasSize(1));
		this.recorder.clear();
		return mirror;
	}

}
