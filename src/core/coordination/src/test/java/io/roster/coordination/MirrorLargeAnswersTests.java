package io.roster.coordination;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.read.ReadBatches;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An answer larger than the client's {@code jute.maxbuffer} closes the connection. The
 * client's buffer is its default unless a test says otherwise.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MirrorLargeAnswersTests {

	/**
	 * The server takes it, as its request is a little smaller than the answer to a read.
	 */
	private static final int TOO_LARGE = ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT - 80;

	private static LocalEnsemble ensemble;

	private static CuratorFramework writer;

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

	@ParameterizedTest
	@CsvSource({ "/one-batch, 12, 100000", "/several-batches, 200, 20000" })
	void aBatchThatLosesTheConnectionIsReadInPartsNextTime(String root, int nodes, int bytes) throws Exception {
		createWithData(root, nodes, bytes);
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror(root, MirrorOptions.withData()));
			assertThat(mirror.snapshot().children(root)).hasSize(nodes)
				.allSatisfy((node) -> assertThat(node.data()).hasSize(bytes));
			assertThat(coordination.status().reconnects()).isLessThanOrEqualTo(2);
		}
	}

	@Test
	void largeNodesAreReadAlthoughManySmallNodesLowerTheEstimate() throws Exception {
		writer.create().forPath("/mixed");
		Expect.createMany(writer, "/mixed", 0, 2_000);
		createWithData("/mixed/large", 1_000, 2_500);
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror("/mixed", MirrorOptions.withData()));
			assertThat(mirror.snapshot().children("/mixed/large")).hasSize(1_000)
				.allSatisfy((node) -> assertThat(node.data()).hasSize(2_500));
			assertThat(coordination.status().reconnects()).isLessThanOrEqualTo(2);
		}
	}

	@Test
	@Tag("variant")
	void nodesThatGrewDuringAnOutageBreakTheConnectionAtMostTwice() throws Exception {
		createWithData("/grown", 100, 20_000);
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				Coordination coordination = Coordination.connect(proxy.connectString(), Clients.SESSION)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/grown", MirrorOptions.withData()));
			proxy.cut();
			Expect.soon(() -> assertThat(coordination.status().connected()).isFalse());
			Expect.soon(() -> assertThat(mirror.stale()).isTrue());
			long reconnectsAfterOutage = coordination.status().reconnects() + 1;
			for (Node node : mirror.snapshot().children("/grown")) {
				writer.setData().forPath(node.path(), new byte[60_000]);
			}
			proxy.mend();
			Expect.soon(() -> assertThat(mirror.snapshot().children("/grown")).hasSize(100)
				.extracting((node) -> Objects.requireNonNull(node.data()).length)
				.containsOnly(60_000));
			assertThat(coordination.status().reconnects()).isLessThanOrEqualTo(reconnectsAfterOutage + 2);
		}
	}

	@Test
	void oneLargeNodeCausesSizeChecksOnlyForItsBatch() throws Exception {
		writer.create().forPath("/outlier");
		Expect.createMany(writer, "/outlier", 0, 2_000);
		writer.create().forPath("/outlier/big", new byte[TOO_LARGE]);
		ObservedHandles handles = new ObservedHandles(false);
		try (CuratorFramework client = handles.client(ensemble.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/outlier", MirrorOptions.withData()));
			assertThat(mirror.snapshot().size()).isEqualTo(2_001);
			assertThat(handles.requests()).filteredOn((request) -> request.startsWith("exists /outlier/"))
				.hasSizeBetween(1, ReadBatches.MAX_BATCH_SIZE);
		}
	}

	@Test
	@Tag("variant")
	void aNodeCreatedWhileTheTreeIsMeasuredIsMeasuredToo() throws Exception {
		createWithData("/busy", 200, 20_000);
		// The deepest node is read last, after the two oversized answers.
		writer.create().forPath("/busy/n00000/last");
		ObservedHandles handles = new ObservedHandles(false);
		handles.hold("exists /busy/n00000/last");
		try (CuratorFramework client = handles.client(ensemble.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = coordination.mirror("/busy", MirrorOptions.withData());
			Expect.soon(() -> assertThat(handles.requests()).contains("exists /busy/n00000/last"));
			writer.create().forPath("/busy/new");
			handles.releaseReads();
			assertThat(Expect.loaded(mirror).snapshot().node("/busy/new")).isPresent();
			assertThat(handles.requests()).containsOnlyOnce("exists /busy/new");
		}
	}

	@Test
	void anOrdinaryLossOfTheConnectionChecksOnlyTheNodesThatWereBeingRead() throws Exception {
		createWithData("/ordinary", 20, 100);
		ObservedHandles handles = new ObservedHandles(false);
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				CuratorFramework client = handles.client(proxy.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/ordinary", MirrorOptions.withData()));
			handles.hold("getData /ordinary/new");
			writer.create().forPath("/ordinary/new");
			Expect.soon(() -> assertThat(handles.requests()).contains("getData /ordinary/new"));
			proxy.breakConnections();
			Expect.soon(() -> assertThat(mirror.snapshot().size()).isEqualTo(21));
			assertThat(handles.requests()).filteredOn((request) -> request.startsWith("exists /ordinary/"))
				.containsExactly("exists /ordinary/new");
		}
	}

	@Test
	void knownLargeNodesAreReadAgainWithoutLosingTheConnection() throws Exception {
		createWithData("/known", 12, 100_000);
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				Coordination coordination = Coordination.connect(proxy.connectString(), Clients.SESSION)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/known", MirrorOptions.withData()));
			Recorder recorder = new Recorder();
			mirror.subscribe(recorder);
			Expect.soon(() -> assertThat(recorder.events()).hasSize(1));
			proxy.breakConnections();
			Expect.soon(() -> assertThat(recorder.events()).hasSize(3));
			assertThat(recorder.all(MirrorEvent.Disconnected.class)).hasSize(1);
			assertThat(mirror.snapshot().size()).isEqualTo(12);
		}
	}

	@Test
	void aNodeTooLargeToBeReadIsListedWithoutItsData() throws Exception {
		createWithData("/large", 30, 100);
		writer.create().forPath("/large/n00099", new byte[TOO_LARGE]);
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror("/large", MirrorOptions.withData()));
			assertThat(mirror.snapshot().size()).isEqualTo(31);
			assertThat(mirror.snapshot().node("/large/n00099")).hasValueSatisfying((node) -> {
				assertThat(node.data()).isNull();
				assertThat(node.stat()).isNotNull();
				assertThat(node.czxid()).isPositive();
			});
			assertThat(mirror.snapshot().node("/large/n00029").orElseThrow().data()).hasSize(100);
		}
	}

	@Test
	void aNewOversizedNodeIsListedWithoutDataUntilItShrinks() throws Exception {
		createWithData("/comes", 3, 100);
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror("/comes", MirrorOptions.withData()));
			writer.create().forPath("/comes/big", new byte[TOO_LARGE]);
			Expect.soon(() -> assertThat(mirror.snapshot().node("/comes/big")).isPresent());
			assertThat(mirror.snapshot().node("/comes/big").orElseThrow().data()).isNull();
			Expect.soon(() -> assertThat(mirror.stale()).isFalse());
			Recorder recorder = new Recorder();
			mirror.subscribe(recorder);
			Expect.soon(() -> assertThat(recorder.events()).hasSize(1));
			writer.setData().forPath("/comes/big", new byte[TOO_LARGE]);
			Expect.soon(() -> assertThat(recorder.words()).endsWith("~/comes/big"));
			writer.setData().forPath("/comes/big", new byte[7]);
			Expect.soon(() -> assertThat(mirror.snapshot().node("/comes/big").orElseThrow().data()).hasSize(7));
			assertThat(recorder.all(MirrorEvent.Disconnected.class)).isEmpty();
		}
	}

	@Test
	void aMirrorOfNamesListsALargeNodeToo() throws Exception {
		writer.create().forPath("/named");
		writer.create().forPath("/named/big", new byte[TOO_LARGE]);
		try (Coordination coordination = connect()) {
			Mirror mirror = Expect.loaded(coordination.mirror("/named", MirrorOptions.namesOnly()));
			assertThat(mirror.snapshot().children("/named")).extracting(Node::name).containsExactly("big");
		}
	}

	@Test
	void anOversizedChildListDoesNotBlockOtherMirrorsAndIsReadWhenItFits() throws Exception {
		writer.create().forPath("/long");
		Expect.createMany(writer, "/long", 0, 500);
		writer.create().forPath("/short");
		writer.create().forPath("/short/a");
		AtomicLong passed = new AtomicLong();
		ZKClientConfig smallBuffer = new ZKClientConfig();
		smallBuffer.setProperty(ZKConfig.JUTE_MAXBUFFER, "4096");
		try (LogLines log = LogLines.of(SubtreeMirror.class);
				CuratorFramework client = client(smallBuffer);
				Coordination coordination = Coordination.over(client,
						new CoordinationOptions(() -> System.nanoTime() + passed.get(), Duration.ofMillis(100)))) {
			Mirror other = Expect.loaded(coordination.mirror("/short", MirrorOptions.withData()));
			Mirror mirror = coordination.mirror("/long", MirrorOptions.withData());
			Expect.soon(() -> assertThat(log.lines()).anySatisfy((line) -> assertThat(line)
				.contains("500 children of /long cannot be listed", "jute.maxbuffer of 4096 bytes")));
			assertThat(mirror.snapshot().loaded()).isFalse();
			writer.create().forPath("/short/after");
			Expect.soon(() -> assertThat(other.snapshot().node("/short/after")).isPresent());
			Expect.soon(() -> assertThat(coordination.status().connected()).isTrue());
			long reconnects = coordination.status().reconnects();
			for (int i = 0; i < 20; i++) {
				String path = "/short/later" + i;
				passed.addAndGet(Duration.ofMinutes(2).toNanos());
				writer.create().forPath(path);
				Expect.soon(() -> assertThat(other.snapshot().node(path)).isPresent());
			}
			assertThat(coordination.status().reconnects()).isEqualTo(reconnects);
			for (int i = 100; i < 500; i++) {
				writer.delete().inBackground().forPath("/long/n%05d".formatted(i));
			}
			Expect.within(Duration.ofSeconds(30), () -> {
				passed.addAndGet(Duration.ofMinutes(2).toNanos());
				assertThat(mirror.snapshot().size()).isEqualTo(100);
			});
			assertThat(log.lines()).filteredOn((line) -> line.contains("cannot be listed")).hasSize(1);
		}
	}

	@Test
	@Tag("variant")
	void anOversizedChildListThatCannotBeMeasuredIsTriedAfterAPause() throws Exception {
		AtomicLong now = new AtomicLong();
		ZKClientConfig smallBuffer = new ZKClientConfig();
		smallBuffer.setProperty(ZKConfig.JUTE_MAXBUFFER, "4096");
		try (LogLines log = LogLines.of(SubtreeMirror.class);
				CuratorFramework client = client(smallBuffer);
				Coordination coordination = Coordination.over(client,
						new CoordinationOptions(now::get, Duration.ofMillis(100)))) {
			client.getZookeeperClient().getZooKeeper().addAuthInfo("digest", Expect.bytes("shop:secret"));
			client.create().withACL(Ids.CREATOR_ALL_ACL).forPath("/private");
			for (int i = 0; i < 20; i++) {
				client.create().forPath("/private/%0250d".formatted(i));
			}
			Mirror mirror = coordination.mirror("/private", MirrorOptions.withData());
			Expect.within(Duration.ofSeconds(60), () -> assertThat(coordination.status().reconnects()).isEqualTo(3));
			for (int i = 5; i < 20; i++) {
				client.delete().forPath("/private/%0250d".formatted(i));
			}
			assertThat(mirror.snapshot().loaded()).isFalse();
			now.addAndGet(Duration.ofSeconds(1).toNanos());
			assertThat(Expect.loaded(mirror).snapshot().size()).isEqualTo(5);
			assertThat(coordination.status().reconnects()).isEqualTo(3);
			assertThat(log.lines()).filteredOn((line) -> line.contains("children of /private"))
				.singleElement()
				.asString()
				.contains("jute.maxbuffer");
		}
	}

	private static Coordination connect() {
		return Coordination.connect(ensemble.connectString(), Clients.SESSION);
	}

	private static CuratorFramework client(ZKClientConfig config) {
		CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(ensemble.connectString())
			.sessionTimeoutMs((int) Clients.SESSION.toMillis())
			.retryPolicy(new RetryOneTime(100))
			.ensembleTracker(false)
			.zkClientConfig(config)
			.build();
		client.start();
		return client;
	}

	private static void createWithData(String root, int nodes, int bytes) throws Exception {
		writer.create().forPath(root);
		for (int i = 0; i < nodes; i++) {
			writer.create().forPath(root + "/n%05d".formatted(i), new byte[bytes]);
		}
	}

}
