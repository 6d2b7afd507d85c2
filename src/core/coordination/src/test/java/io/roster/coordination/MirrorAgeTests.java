package io.roster.coordination;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The age is how long ago the ensemble was heard of, also over a link that stalls. */
class MirrorAgeTests {

	private static LocalEnsemble ensemble;

	private final AtomicLong nanos = new AtomicLong(42);

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void anIdleMirrorSendsAHeartbeatThatResetsItsAge() throws Exception {
		ObservedHandles handles = new ObservedHandles(false);
		CoordinationOptions time = new CoordinationOptions(this.nanos::get, Duration.ofMillis(200));
		try (CuratorFramework client = handles.client(ensemble.connectString(), Clients.SESSION);
				Coordination coordination = Coordination.over(client, time)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/age", MirrorOptions.withData()));
			assertThat(mirror.age()).isZero();
			handles.requests().clear();
			this.nanos.addAndGet(Duration.ofMillis(199).toNanos());
			assertThat(mirror.age()).isEqualTo(Duration.ofMillis(199));
			this.nanos.addAndGet(Duration.ofMillis(1).toNanos());
			Expect.soon(() -> assertThat(mirror.age()).isZero());
			assertThat(handles.requests()).containsExactly("exists /age");
			coordination.ensurePath("/age/x").join();
			Expect.soon(() -> assertThat(mirror.snapshot().size()).isOne());
			assertThat(mirror.stale()).isFalse();
		}
	}

	@Test
	void aStalledLinkMakesTheMirrorStaleLongBeforeTheClientNotices() throws Exception {
		CoordinationOptions time = new CoordinationOptions(System::nanoTime, Duration.ofMillis(100));
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				Coordination coordination = Coordination.connect(proxy.connectString(), Clients.SESSION, time)) {
			Mirror mirror = Expect.loaded(coordination.mirror("/stalled", MirrorOptions.withData()));
			Recorder recorder = new Recorder();
			mirror.subscribe(recorder);
			proxy.keepRequests();
			proxy.keepAnswers();
			Expect.soon(() -> assertThat(mirror.stale()).isTrue());
			assertThat(mirror.age()).isGreaterThan(Duration.ofMillis(300));
			assertThat(mirror.handle()).isNotNull();
			proxy.mend();
			Expect.soon(() -> assertThat(mirror.stale()).isFalse());
			assertThat(recorder.all(MirrorEvent.Disconnected.class)).isEmpty();
		}
	}

	@Test
	void aMirrorIsReadAtOnceAlsoWithAClockBelowZero() throws Exception {
		this.nanos.set(-Duration.ofDays(1).toNanos());
		CoordinationOptions time = new CoordinationOptions(this.nanos::get, Duration.ofMillis(100));
		try (Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION, time)) {
			assertThat(Expect.loaded(coordination.mirror("/age", MirrorOptions.withData())).age()).isZero();
		}
	}

	@Test
	void aMirrorThatNeverConnectedAgesFromItsCreation() {
		CoordinationOptions time = new CoordinationOptions(this.nanos::get, Duration.ofMillis(100));
		try (Coordination coordination = Coordination.connect(RefusingPort.address(), Clients.SESSION, time)) {
			Mirror mirror = coordination.mirror("/age", MirrorOptions.withData());
			this.nanos.addAndGet(Duration.ofSeconds(7).toNanos());
			assertThat(mirror.age()).isEqualTo(Duration.ofSeconds(7));
			assertThat(mirror.stale()).isTrue();
			assertThat(mirror.snapshot().loaded()).isFalse();
		}
	}

}
