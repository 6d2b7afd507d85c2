package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.RefusingPort;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** The connection: who closes what, what is logged, which threads stay. */
@Isolated("looks at the threads and at the log of the whole JVM")
class CoordinationTests {

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
	}

	@AfterAll
	static void stop() {
		ensemble.close();
	}

	@Test
	void closingLeavesASuppliedClientOpen() throws Exception {
		try (CuratorFramework client = new ObservedHandles(false).client(ensemble.connectString(), Clients.SESSION)) {
			Coordination coordination = Coordination.over(client);
			Mirror mirror = Expect.loaded(coordination.mirror("/alone", MirrorOptions.withData()));
			coordination.close();
			coordination.close();
			assertThat(client.getState()).isEqualTo(CuratorFrameworkState.STARTED);
			assertThat(mirror.handle()).isNull();
			assertThatIllegalStateException().isThrownBy(() -> coordination.mirror("/alone", MirrorOptions.withData()))
				.withMessageContaining("/alone");
		}
	}

	@Test
	void theOwnClientIsClosedAndNoThreadStays() throws Exception {
		Expect.soon(() -> assertThat(clientThreads()).isEmpty());
		Coordination coordination = connect(ensemble.connectString());
		Expect.loaded(coordination.mirror("/own", MirrorOptions.withData()));
		assertThat(clientThreads()).isNotEmpty();
		coordination.close();
		coordination.close();
		assertThat(coordination.client().getState()).isEqualTo(CuratorFrameworkState.STOPPED);
		assertThat(coordination.sessionId()).isEmpty();
		Expect.soon(() -> assertThat(clientThreads()).isEmpty());
	}

	@Test
	@Tag("slow")
	void closingOnADeadConnectionIsOk() throws Exception {
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString())) {
			Coordination coordination = connect(proxy.connectString());
			Mirror mirror = Expect.loaded(coordination.mirror("/dead", MirrorOptions.withData()));
			proxy.cut();
			Expect.soon(() -> assertThat(mirror.stale()).isTrue());
			mirror.close();
			coordination.close();
			assertThat(mirror.snapshot().loaded()).isTrue();
		}
	}

	@Test
	void thePathOfAConnectStringIsCreated() throws Exception {
		try (Coordination coordination = connect(ensemble.connectString() + "/teams/a")) {
			Expect.soon(() -> assertThat(coordination.ensurePath("/servers")).succeedsWithin(Duration.ofSeconds(5)));
		}
		try (Coordination plain = connect(ensemble.connectString())) {
			assertThat(plain.client().checkExists().forPath("/teams/a/servers")).isNotNull();
		}
	}

	@Test
	void aPathThatMayNotBeCreatedIsNamed() throws Exception {
		try (LogLines log = LogLines.of(Coordination.class); Coordination plain = connect(ensemble.connectString())) {
			plain.client().create().withACL(ZooDefs.Ids.READ_ACL_UNSAFE).forPath("/locked");
			try (Coordination coordination = connect(ensemble.connectString() + "/locked/a")) {
				Expect.soon(() -> assertThat(log.lines()).anyMatch((line) -> line.startsWith("ERROR")
						&& line.contains("/locked/a, which does not exist and could not be created")));
				assertThat(coordination.sessionId()).isPresent();
			}
		}
	}

	@Test
	@Tag("slow")
	void awaitConnectedReturnsFalseWithoutAServer() throws Exception {
		try (Coordination coordination = connect(RefusingPort.address())) {
			assertThat(coordination.awaitConnected(Duration.ofMillis(200))).isFalse();
			assertThat(coordination.sessionId()).isEmpty();
		}
	}

	@Test
	void theSessionIsTheOwnerOfItsEphemeralNodes() throws Exception {
		try (Coordination coordination = connect(ensemble.connectString())) {
			assertThat(coordination.awaitConnected(Duration.ofSeconds(30))).isTrue();
			long session = coordination.sessionId().orElseThrow();
			assertThat(session).isEqualTo(coordination.client().getZookeeperClient().getZooKeeper().getSessionId());
		}
	}

	@Test
	void aPathIsMadePersistentWithItsParentsAndLeftAloneWhereItExists() throws Exception {
		try (Coordination coordination = connect(ensemble.connectString())) {
			coordination.ensurePath("/made/for/good").get(30, TimeUnit.SECONDS);
			coordination.client().setData().forPath("/made/for/good", Expect.bytes("kept"));
			coordination.ensurePath("/made/for/good").get(30, TimeUnit.SECONDS);
			assertThat(coordination.client().getData().forPath("/made/for/good")).isEqualTo(Expect.bytes("kept"));
			assertThat(coordination.client().getData().forPath("/made/for")).isEmpty();
			assertThat(coordination.client().checkExists().forPath("/made").getEphemeralOwner()).isZero();
		}
	}

	@Test
	@Tag("slow")
	void lossAndReturnAreLoggedOnceEach() throws Exception {
		try (TcpProxy proxy = new TcpProxy(ensemble.connectString());
				LogLines log = LogLines.of(Coordination.class);
				Coordination coordination = connect(proxy.connectString())) {
			Mirror mirror = Expect.loaded(coordination.mirror("/logged", MirrorOptions.withData()));
			proxy.cut();
			Expect.soon(() -> assertThat(mirror.stale()).isTrue());
			Expect.soon(() -> assertThat(log.lines())
				.anySatisfy((line) -> assertThat(line).startsWith("WARN Ensemble lost")));
			proxy.mend();
			Expect.soon(() -> assertThat(mirror.stale()).isFalse());
			Expect.soon(() -> assertThat(log.lines()).hasSize(3));
			assertThat(log.lines().get(0)).startsWith("INFO Connected to the ensemble (127.0.0.1:");
			assertThat(log.lines().get(1)).startsWith("WARN Ensemble lost (127.0.0.1:");
			assertThat(log.lines().get(2)).matches("INFO Ensemble back after \\d+ s");
		}
	}

	@Test
	void wrongValuesAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> new CoordinationOptions(System::nanoTime, Duration.ZERO))
			.withMessageContaining("PT0S");
		try (Coordination coordination = connect(ensemble.connectString())) {
			assertThatIllegalArgumentException()
				.isThrownBy(() -> coordination.mirror("no/slash", MirrorOptions.withData()));
		}
	}

	private static Coordination connect(String connectString) {
		return Coordination.connect(connectString, Clients.SESSION);
	}

	/**
	 * Curator's Curator-SafeNotifyService is not among them: it stays, and is Curator's.
	 */
	private static List<String> clientThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.map(Thread::getName)
			.filter((name) -> name.startsWith("roster-coordination") || name.startsWith("Curator-Framework")
					|| name.contains("-SendThread") || name.endsWith("-EventThread"))
			.toList();
	}

}
