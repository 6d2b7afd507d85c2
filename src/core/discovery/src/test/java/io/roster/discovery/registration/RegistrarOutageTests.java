package io.roster.discovery.registration;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.discovery.Application;
import io.roster.discovery.ByHand;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceEdit;
import io.roster.discovery.InstanceEditor;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.Loggers;
import io.roster.ensemble.TcpProxy;
import io.roster.ensemble.UnreportedDisconnect;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RegistrarOutageTests {

	/** Longer than a restart on a busy machine. */
	private static final Duration SESSION = Duration.ofSeconds(20);

	/** Longer than a busy machine stands still. */
	private static final Duration BRIEF = Duration.ofSeconds(8);

	private static final String FIRST = "bikesvc0000000000";

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private String root = "";

	private TcpProxy proxy;

	private Application application;

	private Application observer;

	private CuratorFramework stranger;

	@BeforeEach
	void start(TestInfo test) {
		// The tests that run at the same time log here, too.
		this.log.list = new CopyOnWriteArrayList<>();
		this.log.start();
		Loggers.of(Registrar.class).addAppender(this.log);
		this.root = "/" + test.getTestMethod().orElseThrow().getName();
		this.proxy = new TcpProxy(this.ensemble.connectString());
		this.application = new Application(this.proxy.connectString(), this.root, SESSION).ready();
		this.observer = new Application(this.ensemble.connectString(), this.root).ready();
		this.stranger = this.observer.coordination.client();
	}

	@AfterEach
	void stop() {
		Loggers.of(Registrar.class).detachAppender(this.log);
		this.proxy.mend();
		this.application.close();
		this.observer.close();
		this.proxy.close();
		this.ensemble.close();
	}

	@Test
	void aCreateWhoseAnswerIsLostMakesOneNode() throws Exception {
		this.stranger.create().forPath(this.root, new byte[0]);
		this.proxy.keepAnswers();
		Registration registration = register();
		this.observer.awaitIds("bikesvc", FIRST);
		assertThat(registration.registeredAs()).isEmpty();
		this.proxy.cut();
		this.proxy.mend();
		assertThat(registration.registered().get(30, TimeUnit.SECONDS)).isEqualTo(FIRST);
		this.application.awaitIds("bikesvc", FIRST);
		assertThat(this.stranger.checkExists().forPath(this.root).getCversion()).isOne();
	}

	@Test
	void aLostAnswerIsResolvedIfTheClientReportsNoDisconnect() throws Exception {
		this.stranger.create().forPath(this.root, new byte[0]);
		ZooKeeper handle = this.application.coordination.client().getZookeeperClient().getZooKeeper();
		UnreportedDisconnect disconnect = new UnreportedDisconnect(handle, this.proxy);
		this.proxy.keepAnswers();
		Registration registration = register();
		this.observer.awaitIds("bikesvc", FIRST);
		disconnect.cut();
		this.proxy.mend();
		assertThat(registration.registered().get(30, TimeUnit.SECONDS)).isEqualTo(FIRST);
		assertThat(this.stranger.checkExists().forPath(this.root).getCversion()).isOne();
	}

	@Test
	void eachRegistrationFindsItsOwnZnodeAfterLostCreateReplies() throws Exception {
		this.stranger.create().forPath(this.root, new byte[0]);
		this.proxy.keepAnswers();
		Registration one = register();
		Registration two = register();
		this.observer.awaitIds("bikesvc", FIRST, "bikesvc0000000001");
		this.proxy.cut();
		this.proxy.mend();
		String first = one.registered().get(30, TimeUnit.SECONDS);
		assertThat(two.registered().get(30, TimeUnit.SECONDS)).isNotEqualTo(first);
		assertThat(this.stranger.checkExists().forPath(this.root).getCversion()).isEqualTo(2);
	}

	@Test
	void aCreateThatNeverArrivedIsMadeAgain() throws Exception {
		this.proxy.keepRequests();
		Registration registration = register();
		this.proxy.cut();
		this.proxy.mend();
		assertThat(registration.registered().get(30, TimeUnit.SECONDS)).isEqualTo(FIRST);
		this.application.awaitIds("bikesvc", FIRST);
	}

	@Test
	void aChangeAndADeleteWhoseAnswersAreLostAreConfirmedAfterTheReconnect() throws Exception {
		Registration registration = this.application.register("bikesvc", 8790);
		this.proxy.keepAnswers();
		CompletableFuture<Void> changed = registration.status(InstanceStatus.DRAINING);
		await().atMost(Application.BOUND)
			.until(() -> this.stranger.checkExists().forPath(this.root + "/" + FIRST).getVersion() == 1);
		this.proxy.cut();
		this.proxy.mend();
		changed.get(30, TimeUnit.SECONDS);
		this.application.awaitIds("bikesvc", FIRST);
		this.proxy.keepAnswers();
		CompletableFuture<Void> gone = registration.deregister();
		this.observer.awaitIds("bikesvc");
		this.proxy.cut();
		this.proxy.mend();
		gone.get(30, TimeUnit.SECONDS);
	}

	@Test
	void aStatusThatIsSetWhileTheApplicationIsAwayIsLostWithTheSession() throws Exception {
		this.application.register("bikesvc", 8790);
		long session = this.application.session();
		this.observer.awaitIds("bikesvc", FIRST);
		this.proxy.cut();
		Instance instance = this.observer.directory.instances("bikesvc").instances().get(0);
		InstanceEdit out = new InstanceEdit(InstanceStatus.OUT_OF_SERVICE, Map.of());
		new InstanceEditor(this.observer.coordination).edit(instance, out).get(30, TimeUnit.SECONDS);
		this.ensemble.closeSession(session);
		this.observer.awaitIds("bikesvc");
		this.proxy.mend();
		this.observer.awaitIds("bikesvc", "bikesvc0000000001");
		assertThat(this.observer.directory.instances("bikesvc").instances()).extracting(Instance::status)
			.containsExactly(InstanceStatus.UP);
	}

	@Test
	void deregisteringWithoutConnectionIsBoundedAndDoneWhenItIsBack() throws Exception {
		try (Registrar registrar = Registrar.over(this.application.mirror)) {
			Registration registration = registrar.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
			registration.registered().get(30, TimeUnit.SECONDS);
			this.observer.awaitIds("bikesvc", FIRST);
			this.proxy.cut();
			CompletableFuture<Void> gone = registration.deregister();
			assertThatThrownBy(() -> gone.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(TimeoutException.class);
			assertThat(this.observer.ids("bikesvc")).containsExactly(FIRST);
			this.proxy.mend();
			this.observer.awaitIds("bikesvc");
			await().atMost(Application.BOUND).until(registration::hasEnded);
			registration.deregister().get(30, TimeUnit.SECONDS);
		}
	}

	@Test
	void deregisteringWaitsForAClientThatConnectsAgain() {
		try (Registrar patient = registrar(this.application, Application.BOUND)) {
			Registration registration = patient.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
			this.observer.awaitIds("bikesvc", FIRST);
			this.proxy.cut();
			await().atMost(Application.BOUND).until(() -> !this.application.mirror.connected());
			CompletableFuture<Void> gone = registration.deregister();
			this.proxy.mend();
			assertThat(gone).succeedsWithin(Application.BOUND);
			assertThat(registration.registeredAs()).isEmpty();
		}
	}

	@Test
	void closingTheRegistrarWaitsForAClientThatConnectsAgain() throws Exception {
		Registrar patient = registrar(this.application, Application.BOUND);
		patient.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
		this.observer.awaitIds("bikesvc", FIRST);
		this.proxy.cut();
		await().atMost(Application.BOUND).until(() -> !this.application.mirror.connected());
		CompletableFuture<Void> closed = CompletableFuture.runAsync(patient::close);
		this.proxy.mend();
		assertThat(closed).succeedsWithin(Application.BOUND);
		assertThat(this.stranger.checkExists().forPath(this.root + "/" + FIRST)).isNull();
	}

	@Test
	@Tag("variant")
	void closingWithoutConnectionDoesNotWaitAndTheNodeGoesWithTheSession() {
		Application brief = new Application(this.proxy.connectString(), this.root, BRIEF).ready();
		Duration confirmationTimeout = Duration.ofSeconds(3);
		Registrar registrar = registrar(brief, confirmationTimeout);
		Registration registration = registrar.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
		this.observer.awaitIds("bikesvc", FIRST);
		this.proxy.cut();
		await().atMost(Application.BOUND)
			.until(() -> !brief.mirror.connected() && brief.mirror.age().compareTo(confirmationTimeout) > 0);
		assertThat(registration.deregister()).failsWithin(Application.BOUND)
			.withThrowableThat()
			.withMessageContaining("within PT0S");
		assertThat(CompletableFuture.runAsync(registrar::close)).succeedsWithin(Application.BOUND);
		assertThat(this.log.list).extracting(ILoggingEvent::getFormattedMessage)
			.contains("closed while ZooKeeper is unreachable: the instances stay registered until the session ends");
		brief.close();
		this.observer.awaitIds("bikesvc");
	}

	/** The mirror is stale, as without a connection, but the ensemble is there. */
	@Test
	@Tag("variant")
	void closingWhileTheRootIsReadAgainWaitsUntilTheNodeIsGone() throws Exception {
		Registrar patient = registrar(this.application, Duration.ofDays(1));
		patient.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
		this.observer.awaitIds("bikesvc", FIRST);
		this.stranger.setACL()
			.withACL(List.of(new ACL(Perms.ALL & ~Perms.READ, Ids.ANYONE_ID_UNSAFE)))
			.forPath(this.root);
		this.proxy.breakConnections();
		await().atMost(Application.BOUND).until(() -> this.application.mirror.refusal() != null);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(patient::close);
		this.stranger.setACL().withACL(Ids.OPEN_ACL_UNSAFE).forPath(this.root);
		assertThat(closed).succeedsWithin(Application.BOUND);
		assertThat(this.stranger.checkExists().forPath(this.root + "/" + FIRST)).isNull();
	}

	@Test
	@Tag("variant")
	void closingWhileAnswersStallIsBounded() {
		Registrar brief = registrar(this.application, Duration.ofSeconds(5));
		brief.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
		// Then the answer to the create has come, too.
		this.application.awaitIds("bikesvc", FIRST);
		this.proxy.keepAnswers();
		assertThat(CompletableFuture.runAsync(brief::close)).succeedsWithin(Application.BOUND);
		this.observer.awaitIds("bikesvc");
	}

	@Test
	@Tag("variant")
	void aConnectionThatStallsBeyondTheSessionTimeoutLeadsToOneNewZnode() {
		Application brief = new Application(this.proxy.connectString(), this.root, BRIEF).ready();
		try (brief) {
			Registration registration = brief.register("bikesvc", 8790);
			this.observer.awaitIds("bikesvc", FIRST);
			this.proxy.keepRequests();
			this.observer.awaitIds("bikesvc");
			assertThat(registration.registeredAs()).as("nobody has told it").contains(FIRST);
			this.proxy.cut();
			this.proxy.mend();
			this.observer.awaitIds("bikesvc", "bikesvc0000000001");
			await().atMost(Application.BOUND)
				.until(() -> registration.registeredAs().equals(Optional.of("bikesvc0000000001")));
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("variant")
	void inBothLayoutsACreateWhoseAnswerIsLostMakesOneNode(boolean follows) throws Exception {
		this.root += "-" + follows;
		String services = this.root + "-services";
		this.observer.close();
		this.observer = new Application(this.ensemble.connectString(), this.root).ready();
		this.stranger = this.observer.coordination.client();
		Application both = (follows ? Application.inBothLayouts(this.proxy.connectString(), this.root, services)
				: Application.registeringInBothLayouts(this.proxy.connectString(), this.root, services))
			.ready();
		try (both) {
			this.stranger.create().forPath(this.root, new byte[0]);
			this.stranger.create().creatingParentsIfNeeded().forPath(services + "/bikesvc", new byte[0]);
			this.proxy.keepAnswers();
			Registration registration = both.registrar.register("bikesvc", InstanceData.at("127.0.0.1", 8790),
					RegistrationOptions.defaults().withInstanceId("one"));
			this.observer.awaitIds("bikesvc", FIRST);
			await().atMost(Application.BOUND)
				.until(() -> this.stranger.checkExists().forPath(services + "/bikesvc/one") != null);
			this.proxy.cut();
			this.proxy.mend();
			registration.status(InstanceStatus.DRAINING).get(30, TimeUnit.SECONDS);
			assertThat(this.stranger.checkExists().forPath(this.root).getCversion()).isOne();
			Stat stat = this.stranger.checkExists().forPath(services + "/bikesvc/one");
			assertThat(stat.getVersion()).isOne();
			assertThat(stat.getEphemeralOwner()).isEqualTo(both.session());
			assertThat(this.stranger.checkExists().forPath(services + "/bikesvc").getCversion()).isOne();
		}
	}

	@Test
	void anOperatorsStatusSetDuringAnOutageIsKeptIfTheSessionSurvives() throws Exception {
		Registration registration = this.application.register("bikesvc", 8790);
		this.observer.awaitIds("bikesvc", FIRST);
		this.proxy.cut();
		await().atMost(Application.BOUND).until(() -> this.application.mirror.handle() == null);
		CompletableFuture<Void> changed = registration.metadata(Map.of("zone", "a"));
		String path = this.root + "/" + FIRST;
		String id = InstanceFormat.registrationId(this.stranger.getData().forPath(path)).orElseThrow();
		InstanceData out = InstanceData.at("127.0.0.1", 8790).withStatus(InstanceStatus.OUT_OF_SERVICE);
		this.stranger.setData().forPath(path, InstanceFormat.write("bikesvc", id, Instant.now(), out));
		this.proxy.mend();
		changed.get(30, TimeUnit.SECONDS);
		assertThat(registration.registeredAs()).contains(FIRST);
		assertThat(InstanceFormat.read(this.stranger.getData().forPath(path)))
			.isEqualTo(out.withMetadata(Map.of("zone", "a")));
	}

	@Test
	void aNameThatAnotherApplicationTookDuringTheOutageIsLeftToIt() throws Exception {
		Registration registration = this.application.register("bikesvc", 8790);
		long session = this.application.session();
		this.proxy.cut();
		this.ensemble.closeSession(session);
		ByHand.deleteAll(this.stranger, this.root);
		this.stranger.create().forPath(this.root, new byte[0]);
		byte[] foreign = "10.9.9.9:99".getBytes(StandardCharsets.UTF_8);
		assertThat(this.stranger.create()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath(this.root + "/bikesvc", foreign)).isEqualTo(this.root + "/" + FIRST);
		this.proxy.mend();
		this.application.awaitIds("bikesvc", FIRST, "bikesvc0000000001");
		await().atMost(Application.BOUND)
			.untilAsserted(() -> assertThat(registration.registeredAs()).contains("bikesvc0000000001"));
		registration.deregister().get(30, TimeUnit.SECONDS);
		Stat stat = new Stat();
		assertThat(this.stranger.getData().storingStatIn(stat).forPath(this.root + "/" + FIRST)).isEqualTo(foreign);
		assertThat(stat.getVersion()).isZero();
	}

	@Test
	void aRestartThatTheSessionSurvivesKeepsTheNodeAndTheListMeanwhile() throws Exception {
		Registration registration = this.application.register("bikesvc", 8790);
		this.application.awaitIds("bikesvc", FIRST);
		long session = this.application.session();
		String revision = this.application.directory.instances("bikesvc").revision();
		this.ensemble.stop(1);
		await().atMost(Application.BOUND).until(() -> this.application.directory.instances("bikesvc").stale());
		assertThat(this.application.ids("bikesvc")).containsExactly(FIRST);
		assertThat(this.application.directory.services().services()).hasSize(1);
		this.ensemble.start(1, false);
		this.application.awaitIds("bikesvc", FIRST);
		assertThat(this.application.directory.instances("bikesvc").revision()).isEqualTo(revision);
		await().atMost(Application.BOUND).untilAsserted(() -> assertThat(registration.registeredAs()).contains(FIRST));
		assertThat(this.application.session()).isEqualTo(session);
	}

	@Test
	@Tag("variant")
	void aRestartThatOutlivesTheSessionEndsWithOneNewNode() {
		Application brief = new Application(this.ensemble.connectString(), this.root, BRIEF).ready();
		try (brief) {
			Registration registration = brief.register("bikesvc", 8790);
			long session = brief.session();
			this.ensemble.stop(1);
			// Curator gives the session up when it has been away for its timeout.
			await().atMost(Application.BOUND).until(() -> {
				ZooKeeper handle = brief.coordination.currentHandle();
				return handle != null && handle.getSessionId() != session;
			});
			this.ensemble.start(1, false);
			await().atMost(Application.BOUND)
				.until(() -> registration.registeredAs().filter("bikesvc0000000001"::equals).isPresent());
			brief.awaitIds("bikesvc", "bikesvc0000000001");
			assertThat(brief.session()).isNotEqualTo(session);
		}
	}

	@Test
	void anEmptiedEnsembleIsFilledAgain() {
		// After a data loss, a client is refused until its session ends.
		try (Application brief = new Application(this.proxy.connectString(), this.root, BRIEF).ready()) {
			Registration registration = brief.register("bikesvc", 8790);
			brief.register("carsvc", 8791);
			String revision = brief.directory.instances("bikesvc").revision();
			this.ensemble.stop(1);
			this.ensemble.start(1, true);
			await().atMost(BRIEF.plus(Application.BOUND)).untilAsserted(() -> {
				assertThat(brief.directory.instances("bikesvc").stale()).isFalse();
				assertThat(brief.directory.instances("bikesvc").revision()).isNotEqualTo(revision);
				assertThat(brief.ids("bikesvc")).hasSize(1).isEqualTo(registration.registeredAs().stream().toList());
				assertThat(brief.ids("carsvc")).hasSize(1);
			});
		}
	}

	private static Registrar registrar(Application application, Duration confirmationTimeout) {
		return new Registrar(Map.of(Layout.SEQUENTIAL, application.mirror), Clock.systemUTC(), confirmationTimeout);
	}

	private Registration register() {
		return this.application.registrar.register("bikesvc", InstanceData.at("127.0.0.1", 8790));
	}

}
