package io.roster.locks.replica;

import java.io.File;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.roster.ensemble.Loggers;
import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.LockKind;
import io.roster.locks.contract.Results;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks near the end of their sequence numbers, on a server whose counters the tests
 * advance as months of use would.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class SequenceCountersTests {

	private static final String LOCK = "busy";

	private static final String PATH = "/locks/" + LOCK;

	private static final int NEAR_THE_END = Integer.MAX_VALUE - 1000;

	private static final AcquireResult DRAINING = new AcquireResult.QueueDraining(LOCK);

	private final Logger logger = Loggers.of(SequenceCounters.class);

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final UUID holder = UUID.randomUUID();

	private ZooKeeperServer server;

	private ServerCnxnFactory connections;

	private TestReplica replica;

	@BeforeEach
	void start(@TempDir File data) throws Exception {
		this.server = new ZooKeeperServer(data, data, 2000);
		this.connections = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 10);
		this.connections.startup(this.server);
		startReplica();
		this.log.start();
		this.logger.setLevel(Level.WARN);
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stop() throws Exception {
		this.logger.detachAppender(this.log);
		this.logger.setLevel(null);
		this.replica.close();
		this.connections.shutdown();
		this.server.getTxnLogFactory().close();
	}

	@Test
	void anExhaustedSemaphoreServesItsWaitersAndThenStartsOver() throws Exception {
		TestReplica.get(this.replica.locks.declare(LOCK, LockKind.SEMAPHORE, 2));
		UUID second = UUID.randomUUID();
		UUID waiter = UUID.randomUUID();
		this.replica.held(LOCK, this.holder);
		this.replica.held(LOCK, second);
		advanceCounter(NEAR_THE_END);
		this.replica.waiting(LOCK, waiter);
		assertThat(acquire()).isEqualTo(DRAINING);
		this.replica.release(LOCK, this.holder);
		this.replica.release(LOCK, second);
		Lease last = this.replica.held(LOCK, waiter);
		assertThat(acquire()).isEqualTo(DRAINING);
		this.replica.release(LOCK, waiter);
		assertThat(AbstractReplicasTests.token(awaitGrant())).isGreaterThan(AbstractReplicasTests.token(last));
		assertThat(TestReplica.get(this.replica.locks.view(LOCK)).permits()).isEqualTo(2);
		assertThat(warnings()).singleElement().asString().contains("busy has used up its sequence numbers");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aNewReplicaDrainsAnExhaustedLockWhoseHolderHasALowNumber(boolean isDeclared) throws Exception {
		if (isDeclared) {
			TestReplica.get(this.replica.locks.declare(LOCK, LockKind.MUTEX));
		}
		this.replica.held(LOCK, this.holder);
		this.replica.close();
		advanceCounter(NEAR_THE_END);
		startReplica();
		assertThat(acquire()).isEqualTo(DRAINING);
		this.replica.release(LOCK, this.holder);
		awaitGrant();
	}

	@Test
	void aLeaseWithTheLastNumberIsNotGranted() throws Exception {
		TestReplica.get(this.replica.locks.declare(LOCK, LockKind.MUTEX));
		advanceCounter(Integer.MAX_VALUE);
		assertThat(acquire()).isEqualTo(DRAINING);
		awaitGrant();
	}

	@Test
	void aResetThatAnotherChildPreventsIsRepeated() throws Exception {
		TestReplica.get(this.replica.locks.declare(LOCK, LockKind.MUTEX));
		this.replica.coordination.client().create().forPath(PATH + "/note");
		advanceCounter(NEAR_THE_END);
		this.replica.held(LOCK, this.holder);
		this.replica.release(LOCK, this.holder);
		// The reset is a read and a write.
		this.replica.awaitReplies();
		this.replica.awaitReplies();
		assertThat(acquire()).isEqualTo(DRAINING);
		this.replica.coordination.client().delete().forPath(PATH + "/note");
		awaitGrant();
	}

	@Test
	void aHighCounterIsLoggedOnceWhileTheLockStillAcceptsLeases() throws Exception {
		this.replica.held(LOCK, this.holder);
		advanceCounter(1_700_000_000);
		this.replica.waiting(LOCK, UUID.randomUUID());
		this.replica.waiting(LOCK, UUID.randomUUID());
		assertThat(warnings()).singleElement().asString().contains("busy is running out of sequence numbers");
	}

	private void startReplica() throws Exception {
		this.replica = TestReplica.start("127.0.0.1:" + this.connections.getLocalPort());
	}

	private DataTree tree() {
		return this.server.getZKDatabase().getDataTree();
	}

	private void advanceCounter(int next) throws Exception {
		tree().setCversionPzxid(PATH, next, tree().statNode(PATH, null).getPzxid());
	}

	private AcquireResult acquire() throws Exception {
		return TestReplica.get(this.replica.acquire(LOCK, UUID.randomUUID(), Duration.ZERO));
	}

	private Lease awaitGrant() throws Exception {
		this.replica.time.advance(Duration.ofSeconds(1));
		AcquireResult result = Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(this::acquire, (answer) -> !answer.equals(DRAINING));
		assertThat(tree().getChildren(PATH, null, null)).singleElement().asString().endsWith("-0000000000");
		return Results.held(result);
	}

	private List<String> warnings() {
		return this.log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
