package io.roster.coordination;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZKUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A mirror on demand has all names, and reads what somebody asks for. */
@Tag("slow")
class MirrorOnDemandTests {

	/** No heartbeats, so that every request is counted for what it is. */
	private static final CoordinationOptions SILENT = new CoordinationOptions(System::nanoTime, Duration.ofHours(1));

	/** A part is a letter: {@code a00017} belongs to {@code a}. */
	private static final MirrorOptions BY_LETTER = MirrorOptions.onDemand((name) -> name.substring(0, 1));

	private static LocalEnsemble ensemble;

	private static CuratorFramework writer;

	private static int roots;

	private final String root = "/demand-" + roots++;

	private final Recorder recorder = new Recorder();

	private ObservedHandles handles = new ObservedHandles(false);

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		writer = new ObservedHandles(false).client(ensemble.connectString(), Clients.SESSION);
	}

	@AfterAll
	static void stop() {
		writer.close();
		ensemble.close();
	}

	@AfterEach
	void delete() throws Exception {
		writer.delete().deletingChildrenIfNeeded().forPath(this.root);
	}

	@Test
	void unrequestedNodesAreListedByNameAndNeverRead() throws Exception {
		writer.create().forPath(this.root);
		Expect.createMany(writer, this.root, 0, 3_000);
		try (CuratorFramework client = client(); Coordination coordination = Coordination.over(client, SILENT)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, BY_LETTER));
			List<String> requests = this.handles.requests();
			assertThat(requests).containsExactly("addWatch " + this.root, "sync " + this.root, "getData " + this.root,
					"multi");
			assertThat(mirror.snapshot().size()).isEqualTo(3_000);
			follow(mirror);
			requests.clear();
			writer.create().forPath(this.root + "/x", Expect.bytes("1"));
			writer.setData().forPath(this.root + "/x", Expect.bytes("2"));
			writer.create().forPath(this.root + "/x/below", Expect.bytes("1"));
			writer.delete().forPath(this.root + "/x/below");
			writer.delete().forPath(this.root + "/x");
			Expect.soon(() -> assertThat(this.recorder.words()).containsExactly("+" + this.root + "/x",
					"-" + this.root + "/x"));
			assertThat(requests).isEmpty();
		}
	}

	@Test
	void aPartIsReadInBulkWhenItIsAskedForAndFollowedFromThenOn() throws Exception {
		writer.create().forPath(this.root);
		Expect.createMany(writer, this.root, 0, 1_000);
		writer.create().forPath(this.root + "/other", Expect.bytes("1"));
		writer.create().forPath(this.root + "/n00007/below", Expect.bytes("deep"));
		try (CuratorFramework client = client(); Coordination coordination = Coordination.over(client, SILENT)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, BY_LETTER));
			follow(mirror);
			this.handles.requests().clear();
			mirror.read("n");
			mirror.read("nobody's");
			mirror.read("n");
			Expect.soon(() -> assertThat(this.recorder.all(MirrorEvent.PartsRead.class))
				.flatExtracting(MirrorEvent.PartsRead::parts)
				.containsExactlyInAnyOrder("n", "nobody's"));
			assertThat(this.handles.requests()).hasSizeLessThan(20)
				.containsOnly("multi", "getData " + this.root + "/n00007/below");
			assertThat(data(mirror, "n00999")).isEqualTo("data999");
			assertThat(data(mirror, "n00007/below")).isEqualTo("deep");
			assertThat(mirror.snapshot().node(this.root + "/other").orElseThrow().data()).isNull();
			assertThat(this.recorder.changes()).isEmpty();
			writer.setData().forPath(this.root + "/n00999", Expect.bytes("new"));
			Expect.soon(() -> assertThat(data(mirror, "n00999")).isEqualTo("new"));
			Recorder late = new Recorder();
			mirror.subscribe(late);
			Expect.soon(() -> assertThat(late.events()).hasExactlyElementsOfTypes(MirrorEvent.Synced.class,
					MirrorEvent.PartsRead.class));
		}
	}

	@Test
	void withSeparateWatchesChangesInsideUnrequestedPartsSendNoEvents() throws Exception {
		for (String service : List.of("a", "b")) {
			writer.create().creatingParentsIfNeeded().forPath(this.root + "/" + service + "/1", Expect.bytes("1"));
		}
		try (CuratorFramework client = client(); Coordination coordination = Coordination.over(client, SILENT)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, MirrorOptions.subtreesOnDemand()));
			mirror.read("a");
			mirror.read("later");
			mirror.read("not/possible");
			Expect.soon(() -> assertThat(data(mirror, "a/1")).isEqualTo("1"));
			follow(mirror);
			this.handles.requests().clear();
			long before = Expect.received(mirror);
			for (int i = 0; i < 100; i++) {
				writer.create().forPath(this.root + "/b/n", Expect.bytes("1"));
				writer.delete().forPath(this.root + "/b/n");
			}
			// but for the client's pings
			assertThat(Expect.received(mirror) - before).isLessThan(20);
			writer.create().forPath(this.root + "/a/2", Expect.bytes("2"));
			Expect.soon(() -> assertThat(data(mirror, "a/2")).isEqualTo("2"));
			assertThat(this.handles.requests()).containsExactly("getData " + this.root + "/a/2");
			writer.delete().deletingChildrenIfNeeded().forPath(this.root + "/b");
			writer.create().forPath(this.root + "/c");
			Expect.names(mirror, "a", "c");
			writer.create().creatingParentsIfNeeded().forPath(this.root + "/later/1", Expect.bytes("1"));
			Expect.soon(() -> assertThat(data(mirror, "later/1")).isEqualTo("1"));
			Expect.names(mirror, "a", "c", "later");
			writer.delete().deletingChildrenIfNeeded().forPath(this.root);
			Expect.names(mirror);
			writer.create().creatingParentsIfNeeded().forPath(this.root + "/a/3", Expect.bytes("3"));
			Expect.soon(() -> assertThat(data(mirror, "a/3")).isEqualTo("3"));
		}
	}

	/** Also with the events of servers older than 3.9, which have no zxid. */
	@ParameterizedTest
	@CsvSource({ "false, false", "true, false", "false, true", "true, true" })
	void partsRequestedDuringConcurrentWritesMissNoChange(boolean undated, boolean apart) throws Exception {
		this.handles = new ObservedHandles(undated);
		writer.create().forPath(this.root);
		Random random = new Random(23);
		MirrorOptions options = apart ? MirrorOptions.subtreesOnDemand() : BY_LETTER;
		String between = apart ? "/" : "";
		try (CuratorFramework client = client(); Coordination coordination = Coordination.over(client)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, options));
			for (int i = 0; i < 4_000; i++) {
				String part = Character.toString('a' + random.nextInt(8));
				String path = this.root + "/" + part + (random.nextInt(8) > 0 ? between + random.nextInt(30) : "");
				switch (random.nextInt(4)) {
					case 0 -> writer.delete().inBackground().forPath(path);
					case 1 -> writer.setData().inBackground().forPath(path, Expect.bytes("changed" + i));
					default -> writer.create().inBackground().forPath(path, Expect.bytes("created" + i));
				}
				if (i % 500 == 250) {
					mirror.read(Character.toString('a' + i / 500));
				}
			}
			writer.create().forPath(this.root + "/last");
			Map<String, String> truth = new HashMap<>();
			for (String path : ZKUtil.listSubTreeBFS(writer.getZookeeperClient().getZooKeeper(), this.root)) {
				truth.put(path, new String(writer.getData().forPath(path), StandardCharsets.UTF_8));
			}
			truth.remove(this.root);
			truth.put(this.root + "/last", "unread");
			Expect.soon(() -> {
				Map<String, String> shown = new HashMap<>();
				for (Node node : mirror.snapshot().children(this.root)) {
					shown.put(node.path(), text(node));
					mirror.snapshot().children(node.path()).forEach((below) -> shown.put(below.path(), text(below)));
				}
				assertThat(shown).isEqualTo(truth);
			});
		}
	}

	@Test
	void aReconnectReadsThePartsRequestedBeforeAndDuringTheOutage() throws Exception {
		for (String child : List.of("/a1", "/b1", "/c1")) {
			writer.create().creatingParentsIfNeeded().forPath(this.root + child, Expect.bytes("1"));
		}
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				CuratorFramework client = this.handles.client(proxy.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = coordination.mirror(this.root, BY_LETTER);
			mirror.read("a");
			Expect.loaded(mirror);
			Expect.soon(() -> assertThat(data(mirror, "a1")).isEqualTo("1"));
			mirror.subscribe(this.recorder);
			proxy.cut();
			Expect.soon(() -> assertThat(mirror.handle()).isNull());
			this.recorder.clear();
			mirror.read("b");
			writer.setData().forPath(this.root + "/a1", Expect.bytes("2"));
			writer.setData().forPath(this.root + "/c1", Expect.bytes("2"));
			proxy.mend();
			Expect.soon(() -> assertThat(this.recorder.all(MirrorEvent.PartsRead.class))
				.extracting(MirrorEvent.PartsRead::parts)
				.containsExactly(Set.of("b")));
			// Depending on which comes first, b is read with the rest or after it.
			assertThat(this.recorder.words()).containsExactlyInAnyOrder("~" + this.root + "/a1",
					"~" + this.root + "/b1");
			assertThat(data(mirror, "b1")).isEqualTo("1");
			assertThat(text(mirror.snapshot().node(this.root + "/c1").orElseThrow())).isEqualTo("unread");
		}
	}

	@Test
	@Tag("variant")
	void aPartCreatedDuringAFullReadIsNotMistakenForDataLoss() throws Exception {
		writer.create().creatingParentsIfNeeded().forPath(this.root + "/a/1", Expect.bytes("1"));
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				CuratorFramework client = this.handles.client(proxy.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, MirrorOptions.subtreesOnDemand()));
			mirror.read("a");
			Expect.soon(() -> assertThat(data(mirror, "a/1")).isEqualTo("1"));
			follow(mirror);
			this.handles.requests().clear();
			this.handles.hold("getData " + this.root + "/a");
			proxy.breakConnections();
			Expect.soon(() -> assertThat(this.handles.requests()).contains("getData " + this.root + "/a"));
			writer.create().forPath(this.root + "/b");
			// What the client sees now, its event has told before.
			Expect.soon(() -> assertThat(client.checkExists().forPath(this.root + "/b")).isNotNull());
			this.handles.releaseReads();
			assertReadAgain();
			Expect.names(mirror, "a", "b");
		}
	}

	/** Events of servers older than 3.9 have no zxid, and so the mirror asks for it. */
	@Test
	@Tag("variant")
	void aWriteToAnUnrequestedNodeIsNotMistakenForDataLoss() throws Exception {
		this.handles = new ObservedHandles(true);
		writer.create().forPath(this.root);
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				CuratorFramework client = this.handles.client(proxy.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = Expect.loaded(coordination.mirror(this.root, BY_LETTER));
			follow(mirror);
			this.handles.hold("exists " + this.root + "/x");
			writer.create().forPath(this.root + "/x", Expect.bytes("1"));
			Expect.soon(() -> assertThat(this.handles.requests()).contains("exists " + this.root + "/x"));
			writer.setData().forPath(this.root + "/x", Expect.bytes("2"));
			this.handles.releaseReads();
			Expect.soon(() -> assertThat(mirror.snapshot().node(this.root + "/x").orElseThrow().czxid()).isPositive());
			proxy.breakConnections();
			assertReadAgain();
		}
	}

	private void assertReadAgain() {
		Expect.soon(() -> assertThat(this.recorder.all(MirrorEvent.Synced.class)).isNotEmpty());
		assertThat(this.recorder.all(MirrorEvent.Synced.class)).noneMatch(MirrorEvent.Synced::rebuilt);
	}

	/** From now on, without what the mirror tells each listener first. */
	private void follow(Mirror mirror) {
		mirror.subscribe(this.recorder);
		Expect.soon(() -> assertThat(this.recorder.events()).isNotEmpty());
		this.recorder.clear();
	}

	private CuratorFramework client() {
		return this.handles.client(ensemble.connectString(), Clients.SESSION);
	}

	private String data(Mirror mirror, String child) {
		return text(mirror.snapshot().node(this.root + "/" + child).orElseThrow());
	}

	private static String text(Node node) {
		byte[] data = node.data();
		return (data != null) ? new String(data, StandardCharsets.UTF_8) : "unread";
	}

}
