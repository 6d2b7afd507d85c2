package io.roster.locks.replica;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireResult;
import io.roster.locks.ReleaseResult;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A call leaves no place behind if its client has done with the lease before. */
class LateCallsTest extends ReplicasTest {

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

}
