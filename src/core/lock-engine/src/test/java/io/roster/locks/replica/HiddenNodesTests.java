package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.locks.AcquireResult;
import io.roster.locks.FindResult;
import io.roster.locks.LeaseState;
import io.roster.locks.LockKind;
import io.roster.locks.contract.Results;
import io.roster.locks.queue.FencingFloor;
import io.roster.locks.queue.LockConfig;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application shares a queue with the service, under an ACL that does not let the
 * service read its nodes. ZooKeeper tells the service nothing of such nodes.
 */
@Tag("slow")
class HiddenNodesTests extends AbstractReplicasTests {

	private CuratorFramework application;

	private InterProcessMutex mutex;

	@BeforeEach
	void startApplication() throws Exception {
		UUID before = UUID.randomUUID();
		this.a.held(this.lock, before);
		this.a.release(this.lock, before);
		CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
			.connectString(this.ensemble.connectString())
			.retryPolicy(new RetryOneTime(100));
		ZnodeAccess.as(new DigestCredentials("apps", "secret")).applyTo(builder);
		this.application = builder.build();
		this.application.start();
		this.mutex = new InterProcessMutex(this.application, "/locks/" + this.lock);
		assertThat(this.mutex.acquire(30, TimeUnit.SECONDS)).isTrue();
	}

	@AfterEach
	void stopApplication() {
		this.application.close();
	}

	@Test
	void aLockThatAHiddenNodeHoldsIsGrantedToNobody() throws Exception {
		assertThat(TestReplica.get(this.a.acquire(this.lock, UUID.randomUUID(), Duration.ZERO))).isInstanceOfSatisfying(
				AcquireResult.Refused.class, (refused) -> assertThat(refused.holderCount()).isOne());
		CompletableFuture<AcquireResult> next = this.b.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
		this.b.awaitPlaces(this.lock, 2);
		assertThat(next).isNotDone();
		this.mutex.release();
		Results.held(TestReplica.get(next));
	}

	@Test
	void aQueueWithAHiddenNodeOfAnotherKindIsNotJoined() throws Exception {
		this.mutex.release();
		TestReplica.get(this.a.locks.declare(this.lock, LockKind.READ_WRITE));
		assertThat(this.mutex.acquire(30, TimeUnit.SECONDS)).isTrue();
		assertThat(TestReplica.get(this.a.acquire(this.lock, UUID.randomUUID(), Duration.ofMillis(1))))
			.isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		assertThat(nodes()).hasSize(1);
	}

	@Test
	void aHiddenNodeOfAnotherKindRefusesNobodyOnceItIsGone() throws Exception {
		this.mutex.release();
		String node = this.application.create()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/locks/" + this.lock + "/lock-");
		assertThat(TestReplica.get(this.a.shared(this.lock, UUID.randomUUID(), Duration.ZERO)))
			.isEqualTo(new AcquireResult.WrongKind(LockKind.MUTEX));
		this.application.delete().forPath(node);
		Results.held(TestReplica.get(this.a.shared(this.lock, UUID.randomUUID(), Duration.ZERO)));
	}

	/**
	 * A client may ask any replica, without a token, whether it holds the lock by now.
	 */
	@Test
	void aReplicaThatIsOnlyAskedAboutAWaiterDoesNotCallItTheHolder() throws Exception {
		UUID waiter = UUID.randomUUID();
		this.a.waiting(this.lock, waiter);
		assertThat(Results.renewed(this.b.renew(this.lock, waiter, null)).state()).isEqualTo(LeaseState.WAITING);
	}

	@Test
	void findReportsALeaseBehindAHiddenNodeAsWaiting() throws Exception {
		UUID waiter = UUID.randomUUID();
		this.a.waiting(this.lock, waiter);
		assertThat(TestReplica.get(this.b.locks.find(this.lock, waiter))).isInstanceOfSatisfying(FindResult.Found.class,
				(found) -> assertThat(found.lease().state()).isEqualTo(LeaseState.WAITING));
	}

	/** The znode of the lock is read again, and counts the hidden node. */
	@Test
	void aHiddenNodeIsNotMissedThatComesWhileTheQueuesAreRead() throws Exception {
		this.mutex.release();
		UUID first = UUID.randomUUID();
		this.b.held(this.lock, first);
		reconnectUntilTheQueueIsListed();
		CuratorTurn turn = new CuratorTurn(this.mutex);
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> nodes().size() == 2);
		this.raw.setData().forPath("/locks/" + this.lock, LockConfig.NONE.bytes());
		this.a.link.passRequests();
		this.a.awaitAvailable();
		this.b.release(this.lock, first);
		turn.begun().get(30, TimeUnit.SECONDS);
		assertThat(TestReplica.get(this.a.acquire(this.lock, UUID.randomUUID(), Duration.ZERO)))
			.isInstanceOf(AcquireResult.Refused.class);
		turn.end();
	}

	/**
	 * The waiter's event arrives during the read, and so reveals no gap in the numbers.
	 */
	@Test
	@Tag("variant")
	void aWaiterBehindAHiddenNodeWaitsIfBothComeWhileTheQueuesAreRead() throws Exception {
		this.mutex.release();
		UUID first = UUID.randomUUID();
		this.b.held(this.lock, first);
		reconnectUntilTheQueueIsListed();
		this.b.release(this.lock, first);
		assertThat(this.mutex.acquire(30, TimeUnit.SECONDS)).isTrue();
		UUID waiter = UUID.randomUUID();
		this.b.waiting(this.lock, waiter);
		this.a.link.passRequests();
		this.a.awaitAvailable();
		assertThat(TestReplica.get(this.a.acquire(this.lock, waiter, Duration.ofMillis(1))))
			.isInstanceOf(AcquireResult.Waiting.class);
		this.mutex.release();
		Results.held(TestReplica.get(this.a.acquire(this.lock, waiter, TestReplica.LONG)));
	}

	/**
	 * Leaves replica a in its full read, with the read of the queue's nodes held back.
	 */
	private void reconnectUntilTheQueueIsListed() throws Exception {
		this.a.link.refuse();
		this.a.awaitUnavailable();
		// The floor's znodes would be read in one request with the lock.
		for (String name : this.raw.getChildren().forPath("/locks")) {
			if (FencingFloor.isFloorZnode(name)) {
				this.raw.delete().forPath("/locks/" + name);
			}
		}
		// The root is read and listed, then the lock, and then the node.
		this.a.link.hold(Link.READ);
		this.a.link.takeRequests();
		this.a.link.accepting();
		for (int type : new int[] { Link.LIST, Link.READ, Link.LIST, Link.READ }) {
			this.a.awaitRequest((type == Link.LIST) ? Link.READ : Link.LIST);
			this.a.link.takeRequests();
			this.a.link.hold(type);
		}
		this.a.awaitRequest(Link.READ);
	}

	@Test
	void newReplicaDoesNotGrantALockThatAHiddenNodeHolds() throws Exception {
		try (TestReplica late = TestReplica.start(this.ensemble)) {
			CompletableFuture<AcquireResult> next = late.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
			late.awaitPlaces(this.lock, 2);
			assertThat(next).isNotDone();
			this.mutex.release();
			Results.held(TestReplica.get(next));
		}
	}

}
