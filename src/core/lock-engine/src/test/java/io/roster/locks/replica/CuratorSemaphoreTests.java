package io.roster.locks.replica;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireResult;
import io.roster.locks.Lease;
import io.roster.locks.LockKind;
import io.roster.locks.ReleaseResult;
import io.roster.locks.RenewResult;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Curator's semaphore recipes on the path of a lock, whose queue they ignore. */
class CuratorSemaphoreTests extends AbstractReplicasTests {

	private final String path = "/locks/" + this.lock;

	private final String leases = this.path + "/leases";

	private final AcquireResult refusal = new AcquireResult.IncompatibleRecipe(this.leases);

	@Test
	void aMutexIsRefusedUntilTheZnodeOfTheRecipeIsGone() throws Exception {
		InterProcessSemaphoreMutex mutex = new InterProcessSemaphoreMutex(this.raw, this.path);
		mutex.acquire();
		assertRefused(this.a);
		try (TestReplica startedLater = TestReplica.start(this.ensemble)) {
			assertRefused(startedLater);
		}
		mutex.release();
		this.raw.delete().quietly().forPath(this.leases);
		this.a.held(this.lock, UUID.randomUUID());
	}

	@Test
	void aDeclaredSemaphoreIsRefused() throws Exception {
		TestReplica.get(this.a.locks.declare(this.lock, LockKind.SEMAPHORE, 2));
		new InterProcessSemaphoreV2(this.raw, this.path, 2).acquire(2);
		assertRefused(this.a);
	}

	@Test
	void anEarlierHolderKeepsItsLeaseAndAnEarlierWaiterIsRefused() throws Exception {
		UUID holder = UUID.randomUUID();
		Lease held = this.a.held(this.lock, holder);
		CompletableFuture<AcquireResult> waiter = this.b.acquire(this.lock, UUID.randomUUID(), TestReplica.LONG);
		this.b.awaitPlaces(this.lock, 2);
		new InterProcessSemaphoreMutex(this.raw, this.path).acquire();
		assertRefused(this.a);
		assertThat(this.a.renew(this.lock, holder, held.fencingToken())).isInstanceOf(RenewResult.Renewed.class);
		assertThat(this.a.release(this.lock, holder)).isEqualTo(ReleaseResult.RELEASED);
		assertThat(TestReplica.get(waiter)).isEqualTo(this.refusal);
	}

	@Test
	void anUnreadableZnodeOfTheRecipeCountsUntilItIsDeleted() throws Exception {
		TestReplica.get(this.a.locks.declare(this.lock, LockKind.MUTEX));
		List<ACL> unreadable = Arrays.asList(new ACL(ZooDefs.Perms.CREATE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
		this.raw.create().withACL(unreadable).forPath(this.leases);
		assertRefused(this.a);
		try (TestReplica startedLater = TestReplica.start(this.ensemble)) {
			assertRefused(startedLater);
		}
		this.raw.delete().forPath(this.leases);
		this.a.held(this.lock, UUID.randomUUID());
	}

	private void assertRefused(TestReplica replica) throws Exception {
		for (Duration wait : List.of(Duration.ZERO, TestReplica.LONG)) {
			UUID lease = UUID.randomUUID();
			assertThat(TestReplica.get(replica.acquire(this.lock, lease, wait))).isEqualTo(this.refusal);
			assertThat(nodesOf(lease)).isEmpty();
		}
	}

}
