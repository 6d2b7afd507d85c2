package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A mirror of the own nodes shows those of its session and nobody else's, without a watch
 * on anything but the root.
 */
class MirrorOfOwnNodesTests {

	private static LocalEnsemble ensemble;

	private static int roots;

	private final String root = "/own-" + roots++;

	private final Recorder recorder = new Recorder();

	private Coordination coordination;

	private Coordination others;

	private CuratorFramework stranger;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stopEnsemble() {
		ensemble.close();
	}

	@BeforeEach
	void connect() throws Exception {
		// Its session outlives a restart on a busy machine.
		this.coordination = Coordination.connect(ensemble.connectString(), Duration.ofSeconds(30));
		this.others = Coordination.connect(ensemble.connectString(), Clients.SESSION);
		this.stranger = this.others.client();
		assertThat(this.others.awaitConnected(Duration.ofSeconds(30))).isTrue();
	}

	@AfterEach
	void close() {
		this.coordination.close();
		this.others.close();
	}

	private Mirror own() throws Exception {
		Mirror mirror = Expect.loaded(this.coordination.mirror(this.root, MirrorOptions.ownNodes()));
		mirror.subscribe(this.recorder);
		return mirror;
	}

	private String createOwn(String name) throws Exception {
		return this.coordination.client()
			.create()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath(this.root + "/" + name, Expect.bytes(name));
	}

	@Test
	void showsTheOwnEphemeralNodesAndNoOthers() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		this.others.ensurePath(this.root + "x").get(30, TimeUnit.SECONDS);
		this.stranger.create().withMode(CreateMode.EPHEMERAL).forPath(this.root + "/stranger");
		this.coordination.client().create().withMode(CreateMode.EPHEMERAL).forPath(this.root + "x/elsewhere");
		this.coordination.client().create().forPath(this.root + "/persistent");
		createOwn("before");
		Mirror mirror = own();
		Expect.names(mirror, "before0000000002");
		createOwn("after");
		Expect.names(mirror, "after0000000003", "before0000000002");
		Node node = mirror.snapshot().node(this.root + "/after0000000003").orElseThrow();
		assertThat(node.data()).isEqualTo(Expect.bytes("after"));
		assertThat(node.stat()).isNotNull();
		assertThat(mirror.snapshot().node(this.root)).isEmpty();
	}

	@Test
	void reportsChangesToOwnNodesByOtherSessions() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		String path = createOwn("n");
		Mirror mirror = own();
		Expect.names(mirror, "n0000000000");
		this.stranger.setData().forPath(path, Expect.bytes("by hand"));
		Expect.soon(
				() -> assertThat(mirror.snapshot().node(path).orElseThrow().data()).isEqualTo(Expect.bytes("by hand")));
		this.stranger.delete().forPath(path);
		Expect.names(mirror);
		Expect.soon(() -> assertThat(this.recorder.words()).containsExactly("+" + path, "~" + path, "-" + path));
	}

	@Test
	void aChangeOfAnOwnNodeIsReadAtOnceAndSilenceCostsOneRequestForAHeartbeat() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		ObservedHandles handles = new ObservedHandles(false);
		AtomicLong clock = new AtomicLong();
		try (CuratorFramework client = handles.client(ensemble.connectString(), Clients.SESSION);
				Coordination quiet = Coordination.over(client,
						new CoordinationOptions(clock::get, Duration.ofMillis(40)))) {
			String path = client.create().withMode(CreateMode.EPHEMERAL).forPath(this.root + "/n", Expect.bytes("1"));
			Mirror mirror = Expect.loaded(quiet.mirror(this.root, MirrorOptions.ownNodes()));
			handles.requests().clear();
			this.stranger.setData().forPath(path, Expect.bytes("by hand"));
			Expect.soon(() -> assertThat(mirror.snapshot().node(path).orElseThrow().data())
				.isEqualTo(Expect.bytes("by hand")));
			assertThat(handles.requests()).containsExactly("getEphemerals " + this.root, "getData " + path);
			handles.requests().clear();
			clock.addAndGet(Duration.ofSeconds(1).toNanos());
			Expect.soon(() -> assertThat(mirror.age()).isZero());
			assertThat(handles.requests()).containsExactly("getEphemerals " + this.root);
		}
	}

	@Test
	void readsOnlyTheNodesThatAreChangedOrNew() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		ObservedHandles handles = new ObservedHandles(false);
		try (CuratorFramework client = handles.client(ensemble.connectString(), Clients.SESSION);
				Coordination quiet = Coordination.over(client,
						new CoordinationOptions(() -> 0, Duration.ofMillis(40)))) {
			for (String name : List.of("a", "b", "c", "d")) {
				client.create().withMode(CreateMode.EPHEMERAL).forPath(this.root + "/" + name);
			}
			Mirror mirror = Expect.loaded(quiet.mirror(this.root, MirrorOptions.ownNodes()));
			String listing = "getEphemerals " + this.root;
			String changed = this.root + "/a";
			handles.requests().clear();
			this.stranger.setData().forPath(changed, Expect.bytes("new"));
			Expect.soon(() -> assertThat(mirror.snapshot().node(changed).orElseThrow().data())
				.isEqualTo(Expect.bytes("new")));
			assertThat(handles.requests()).containsExactly(listing, "getData " + changed);

			handles.requests().clear();
			this.stranger.delete().forPath(changed);
			Expect.names(mirror, "b", "c", "d");
			assertThat(handles.requests()).containsExactly(listing);

			handles.requests().clear();
			client.create().withMode(CreateMode.EPHEMERAL).forPath(changed);
			Expect.names(mirror, "a", "b", "c", "d");
			assertThat(handles.requests()).endsWith(listing, "getData " + changed);
		}
	}

	@Test
	@Tag("slow")
	void receivesNoEventsForNodesOfOtherSessions() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		Mirror mirror = own();
		long before = Expect.received(mirror);
		Expect.createMany(this.stranger, this.root, 0, 1_000);
		createOwn("n");
		Expect.names(mirror, "n0000001000");
		// some for each heartbeat
		assertThat(Expect.received(mirror) - before).isLessThan(500);
	}

	@Test
	void deletingTheRootEmptiesTheMirror() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		createOwn("n");
		Mirror mirror = own();
		Expect.names(mirror, "n0000000000");
		this.stranger.delete().deletingChildrenIfNeeded().forPath(this.root);
		Expect.names(mirror);
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aMissingRootDoesNotMakeTheMirrorStale() throws Exception {
		Mirror mirror = own();
		Expect.soon(() -> assertThat(mirror.stale()).isFalse());
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		createOwn("n");
		Expect.names(mirror, "n0000000000");
	}

	@Test
	@Tag("slow")
	@Tag("variant")
	void aChrootIsNotPartOfThePaths() throws Exception {
		this.others.ensurePath("/below" + this.root).get(30, TimeUnit.SECONDS);
		try (Coordination below = Coordination.connect(ensemble.connectString() + "/below", Clients.SESSION)) {
			Mirror mirror = Expect.loaded(below.mirror(this.root, MirrorOptions.ownNodes()));
			below.client().create().withMode(CreateMode.EPHEMERAL).forPath(this.root + "/n");
			Expect.names(mirror, "n");
		}
	}

	@Test
	void closingDoesNotAffectAnotherMirrorOfTheSameRoot() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		Mirror follower = Expect.loaded(this.coordination.mirror(this.root, MirrorOptions.withData()));
		own().close();
		createOwn("n");
		Expect.names(follower, "n0000000000");
		this.stranger.delete().deletingChildrenIfNeeded().forPath(this.root);
		Expect.names(follower);
	}

	@Test
	@Tag("slow")
	void isReadAgainAfterAReconnect() throws Exception {
		this.others.ensurePath(this.root).get(30, TimeUnit.SECONDS);
		String path = createOwn("n");
		Mirror mirror = own();
		Expect.names(mirror, "n0000000000");
		ensemble.stop(1);
		Expect.soon(() -> assertThat(mirror.handle()).isNull());
		assertThat(mirror.snapshot().node(path)).isPresent();
		ensemble.start(1, false);
		Expect.soon(() -> assertThat(mirror.handle()).isNotNull());
		assertThat(this.recorder.all(MirrorEvent.Disconnected.class)).isNotEmpty();
		Expect.soon(() -> assertThat(this.recorder.all(MirrorEvent.Synced.class)).hasSizeGreaterThan(1));
		Expect.names(mirror, "n0000000000");
	}

}
