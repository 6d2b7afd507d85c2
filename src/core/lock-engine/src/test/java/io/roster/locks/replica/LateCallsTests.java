package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.ReleaseResult;
import io.roster.locks.contract.Results;
import io.roster.locks.queue.LockQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A call leaves no place behind if its client has done with the lease before. */
@Tag("slow")
class LateCallsTests extends AbstractReplicasTests {

	private final UUID lease = UUID.randomUUID();

	/** The client goes on at another replica, and releases the lease. */
	@Test
	void aCreateThatIsCarriedOutAfterTheReleaseLeavesNoPlace() throws Exception {
		UUID before = UUID.randomUUID();
		this.b.held(this.lock, before);
		this.b.release(this.lock, before);
		try (TestReplica slow = TestReplica.start(this.ensemble)) {
			slow.link.hold(Link.CREATE);
			CompletableFuture<AcquireResult> late = slow.acquire(this.lock, this.lease, Duration.ofSeconds(1));
			slow.awaitRequest(Link.CREATE);
			slow.time.advance(TestReplica.patient().answerWithin().plusSeconds(1));
			assertThatThrownBy(() -> TestReplica.get(late)).hasMessageContaining("did not answer in time");
			this.b.held(this.lock, this.lease);
			assertThat(this.b.release(this.lock, this.lease)).isEqualTo(ReleaseResult.RELEASED);
			int creates = this.raw.checkExists().forPath("/locks/" + this.lock).getCversion();
			slow.link.passRequests();
			awaitCreateAfter(creates);
			awaitNodesOf(this.lease, 0);
		}
	}

	@Test
	void anAcquireThatComesAfterTheReleaseElsewhereLeavesNoPlace() throws Exception {
		assertThat(this.b.release(this.lock, this.lease)).isEqualTo(ReleaseResult.GONE);
		this.a.acquire(this.lock, this.lease, Duration.ZERO);
		awaitCreateAfter(0);
		awaitNodesOf(this.lease, 0);
	}

	@Test
	void aLateNodeIsDeletedAlthoughARepeatedReleaseTimesOut() throws Exception {
		CompletableFuture<ReleaseResult> repeated = releaseAndRepeatOverAStalledLink();
		createLateNode();
		this.b.time.advance(TestReplica.patient().answerWithin());
		assertThatThrownBy(() -> TestReplica.get(repeated)).hasMessageContaining("did not answer in time");
		this.b.link.passRequests();
		awaitNodesOf(this.lease, 0);
	}

	@Test
	void aLateNodeIsDeletedAlthoughARepeatedReleaseIsCancelled() throws Exception {
		CompletableFuture<ReleaseResult> repeated = releaseAndRepeatOverAStalledLink();
		createLateNode();
		repeated.cancel(false);
		this.b.link.passRequests();
		awaitNodesOf(this.lease, 0);
	}

	private CompletableFuture<ReleaseResult> releaseAndRepeatOverAStalledLink() throws Exception {
		assertThat(this.b.release(this.lock, this.lease)).isEqualTo(ReleaseResult.GONE);
		this.b.link.takeRequests();
		this.b.link.hold(Link.SYNC);
		CompletableFuture<ReleaseResult> repeated = this.b.locks.release(this.lock, this.lease);
		this.b.awaitRequest(Link.SYNC);
		return repeated;
	}

	/** Creates a node that outlasts the test, and waits until both replicas see it. */
	private void createLateNode() throws Exception {
		AcquireRequest late = AcquireRequest.exclusive(this.lock, this.lease, "alice", TestReplica.LONG, Duration.ZERO);
		Results.held(TestReplica.get(this.a.locks.acquire(late)));
		Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30)).until(() -> {
			LockQueue queue = this.b.locks.replica().state.queues().find(this.lock);
			return queue != null && !queue.isEmpty();
		});
	}

}
