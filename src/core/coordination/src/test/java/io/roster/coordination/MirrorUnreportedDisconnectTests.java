package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.UnreportedDisconnect;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A watch is removed just as the connection breaks. ZooKeeper's client may then report no
 * {@code Disconnected}.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MirrorUnreportedDisconnectTests {

	private static final Duration SESSION = Duration.ofSeconds(30);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final TcpProxy proxy = new TcpProxy(this.ensemble.connectString());

	private final ObservedHandles handles = new ObservedHandles(false);

	private final CuratorFramework client = this.handles.client(this.proxy.connectString(), SESSION);

	private final CuratorFramework writer = new ObservedHandles(false).client(this.ensemble.connectString(), SESSION);

	/** A failed heartbeat would reveal the loss of the connection. */
	private final Coordination coordination = Coordination.over(this.client,
			new CoordinationOptions(System::nanoTime, Duration.ofHours(1)));

	@BeforeEach
	void createValue() throws Exception {
		this.client.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath("/values/limit", Expect.bytes("1"));
	}

	@AfterEach
	void stop() {
		this.coordination.close();
		this.client.close();
		this.writer.close();
		this.proxy.close();
		this.ensemble.close();
	}

	static Stream<MirrorOptions> kinds() {
		return Stream.of(MirrorOptions.withData(), MirrorOptions.subtreesOnDemand(), MirrorOptions.ownNodes());
	}

	@ParameterizedTest
	@MethodSource("kinds")
	void aMirrorReadsAgainAfterTheProgramHasRemovedAWatch(MirrorOptions options) throws Exception {
		Mirror values = mirrorValues(options);
		Recorder recorder = new Recorder();
		values.subscribe(recorder);
		Expect.soon(() -> assertThat(recorder.events()).isNotEmpty());
		recorder.clear();
		new UnreportedDisconnect(handle(), this.proxy).cut();
		changeValueAndReconnect(values);
		Expect.soon(() -> assertThat(recorder.events()).hasExactlyElementsOfTypes(MirrorEvent.Disconnected.class,
				MirrorEvent.Synced.class));
	}

	@Test
	void closingAMirrorHidesTheLossNeitherFromOtherMirrorsNorFromCurator() throws Exception {
		Mirror values = mirrorValues(MirrorOptions.withData());
		Mirror job = Expect.loaded(this.coordination.mirror("/job", MirrorOptions.withData()));
		List<ConnectionState> states = new CopyOnWriteArrayList<>();
		this.client.getConnectionStateListenable().addListener((source, state) -> states.add(state));
		this.proxy.keepRequests();
		job.close();
		this.proxy.cut();
		Expect.soon(() -> assertThat(states).contains(ConnectionState.SUSPENDED));
		assertThat(values.connected()).isFalse();
		changeValueAndReconnect(values);
		Expect.soon(() -> assertThat(this.handles.recursiveWatches()).containsExactly("/values"));
	}

	@Test
	void aMirrorThatIsClosedDuringAnOutageLeavesNoWatcher() throws Exception {
		Mirror values = mirrorValues(MirrorOptions.withData());
		Mirror job = Expect.loaded(this.coordination.mirror("/job", MirrorOptions.withData()));
		this.proxy.cut();
		Expect.soon(() -> assertThat(job.stale()).isTrue());
		job.close();
		changeValueAndReconnect(values);
		Expect.soon(() -> assertThat(this.handles.recursiveWatches()).containsExactly("/values"));
	}

	private Mirror mirrorValues(MirrorOptions options) throws Exception {
		Mirror values = Expect.loaded(this.coordination.mirror("/values", options));
		if (options.partOf() != null) {
			values.read("limit");
		}
		awaitValue(values, "1");
		return values;
	}

	private void changeValueAndReconnect(Mirror values) throws Exception {
		this.writer.setData().forPath("/values/limit", Expect.bytes("2"));
		this.proxy.mend();
		awaitValue(values, "2");
	}

	private static void awaitValue(Mirror values, String value) {
		Expect.soon(() -> assertThat(values.snapshot().node("/values/limit").orElseThrow().data())
			.isEqualTo(Expect.bytes(value)));
	}

	private ZooKeeper handle() throws Exception {
		return this.client.getZookeeperClient().getZooKeeper();
	}

}
