package io.roster.locks.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireResult;
import io.roster.locks.DeclareResult;
import io.roster.locks.LockKind;
import io.roster.locks.ReleaseResult;
import io.roster.locks.contract.Results;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What becomes of the znodes of locks that nobody uses, on a member that looks for empty
 * containers all the time and deletes them slowly.
 */
@Tag("slow")
class IdleLockCleanerTests extends AbstractReplicasTests {

	private static final String INTERVAL = "znode.container.checkIntervalMs";

	private static final String PER_MINUTE = "znode.container.maxPerMinute";

	@Override
	@BeforeAll
	void startEnsemble() throws Exception {
		System.setProperty(INTERVAL, "100");
		System.setProperty(PER_MINUTE, "600");
		try {
			super.startEnsemble();
		}
		finally {
			System.clearProperty(INTERVAL);
			System.clearProperty(PER_MINUTE);
		}
	}

	@Test
	void aDeclarationStaysWhereALockWasUsedAMomentAgo() throws Exception {
		List<String> locks = locks(12);
		for (String each : locks) {
			useOnce(this.a, each);
		}
		awaitSweep(container("marker"));
		for (String each : locks) {
			declareSemaphore(each);
		}
		awaitSweep(container("marker"));
		awaitSweep(container("marker"));
		assertSemaphores(locks);
	}

	@Test
	void aDeclarationStaysWhereZooKeeperIsAboutToDeleteTheContainerOfAnotherClient() throws Exception {
		List<String> locks = locks(12);
		for (String each : locks) {
			container(each);
		}
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofSeconds(30))
			.until(() -> lockNames().size() < locks.size());
		List<String> listed = lockNames();
		for (String each : listed) {
			declareSemaphore(each);
		}
		// A list that has this one is a later one.
		awaitSweep(container("marker"));
		assertSemaphores(listed);
	}

	@Test
	void aLockThatNobodyUsesIsRemovedAfterAMinuteAndNoOtherZnode() throws Exception {
		useOnce(this.a, "idle");
		this.raw.create().forPath("/locks/somebody-elses", new byte[0]);
		declareSemaphore("declared");
		UUID lease = UUID.randomUUID();
		this.a.held("used", lease);
		this.b.awaitPlaces("used", 1);
		this.a.time.advance(Duration.ofSeconds(20));
		useOnce(this.a, "idle-for-less");
		this.a.time.advance(Duration.ofSeconds(9));
		this.a.renew("used", lease, null);
		this.a.time.advance(Duration.ofSeconds(20));
		this.a.renew("used", lease, null);
		this.a.time.advance(Duration.ofSeconds(12));
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> exists("idle") == null);
		assertThat(lockNames()).containsExactlyInAnyOrder("somebody-elses", "declared", "used", "idle-for-less");
		useOnce(this.b, "idle");
	}

	@Test
	@Tag("variant")
	void ofManyIdleLocksTheOldestAreRemovedAtOnce() throws Exception {
		List<CompletableFuture<?>> used = new ArrayList<>();
		for (int i = 0; i < IdleLockCleaner.MAX_IDLE_LOCKS + 100; i++) {
			String each = "fresh-" + i;
			UUID lease = UUID.randomUUID();
			used.add(this.a.acquire(each, lease, Duration.ZERO)
				.thenCompose((held) -> this.a.locks.release(each, lease)));
		}
		for (CompletableFuture<?> each : used) {
			TestReplica.get(each);
		}
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> lockNames().size() <= IdleLockCleaner.MAX_IDLE_LOCKS);
		assertThat(lockNames()).hasSizeGreaterThan(IdleLockCleaner.MAX_IDLE_LOCKS / 2);
	}

	@Test
	void onlyLocksThatAreUsedOrDeclaredCountForTheLimit() throws Exception {
		LockOptions options = TestReplica.limited(10, 3);
		try (TestReplica limited = TestReplica.start(this.ensemble, options)) {
			for (int i = 0; i < 5; i++) {
				useOnce(limited, "fresh-" + i);
			}
			TestReplica.get(limited.locks.declare("declared", LockKind.MUTEX));
			// What a lock was declared as is read when somebody looks, or it is idle.
			TestReplica.get(limited.locks.locks());
			limited.held("first", UUID.randomUUID());
			limited.held("second", UUID.randomUUID());
			for (String each : List.of("third", "fresh-0")) {
				assertThat(TestReplica.get(limited.acquire(each, UUID.randomUUID(), Duration.ZERO)))
					.isEqualTo(new AcquireResult.TooManyLocks(3));
			}
			limited.held("declared", UUID.randomUUID());
		}
	}

	private static List<String> locks(int count) {
		List<String> locks = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			locks.add("lock-" + i);
		}
		return locks;
	}

	private static void useOnce(TestReplica replica, String name) throws Exception {
		UUID lease = UUID.randomUUID();
		Results.held(TestReplica.get(replica.acquire(name, lease, TestReplica.LONG)));
		assertThat(replica.release(name, lease)).isEqualTo(ReleaseResult.RELEASED);
	}

	private void declareSemaphore(String name) throws Exception {
		assertThat(TestReplica.get(this.a.locks.declare(name, LockKind.SEMAPHORE, 3)))
			.isEqualTo(new DeclareResult.Declared(LockKind.SEMAPHORE, 3));
	}

	private void assertSemaphores(List<String> locks) {
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			for (String each : locks) {
				assertThat(exists(each)).as(each).isNotNull();
				assertThat(TestReplica.get(this.b.locks.view(each)).permits()).as(each).isEqualTo(3);
			}
		});
	}

	private Stat exists(String name) throws Exception {
		return this.raw.checkExists().forPath("/locks/" + name);
	}

	/** A lock as Curator's recipes make it, and that was used. */
	private String container(String name) throws Exception {
		String path = "/locks/" + name;
		this.raw.create().creatingParentsIfNeeded().withMode(CreateMode.CONTAINER).forPath(path);
		this.raw.delete().forPath(this.raw.create().forPath(path + "/place"));
		return name;
	}

	private void awaitSweep(String container) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.atMost(Duration.ofSeconds(60))
			.until(() -> exists(container) == null);
	}

}
