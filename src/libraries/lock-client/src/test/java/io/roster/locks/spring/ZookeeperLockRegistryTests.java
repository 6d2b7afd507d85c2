package io.roster.locks.spring;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Spring Integration's registry on a real ensemble. */
// A test that fails between lock and unlock needs no lock any more.
@SuppressWarnings("LockNotBeforeTry")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ZookeeperLockRegistryTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final List<HeldLocksInDoubt> doubts = new CopyOnWriteArrayList<>();

	private LocalEnsemble ensemble;

	private CuratorFramework client;

	private HoldingZookeeperLockRegistry registry;

	@BeforeEach
	void start() throws InterruptedException {
		this.ensemble = LocalEnsemble.start(1);
		connect((int) Clients.SESSION.toMillis());
	}

	/** Curator reports a lost session only after the session timeout. */
	private void reconnectWithAShortSession() throws InterruptedException {
		this.registry.destroy();
		this.client.close();
		connect(10_000);
	}

	private void connect(int sessionMillis) throws InterruptedException {
		this.client = CuratorFrameworkFactory.newClient(this.ensemble.connectString(), sessionMillis, 10_000,
				new RetryOneTime(100));
		this.client.start();
		assertThat(this.client.blockUntilConnected(60, TimeUnit.SECONDS)).isTrue();
		this.registry = new HoldingZookeeperLockRegistry(this.client, "/locks", this.doubts::add);
	}

	@AfterEach
	void stop() {
		this.registry.destroy();
		this.client.close();
		this.ensemble.close();
	}

	@Test
	void locksUseTheSameQueuesAsTheLockServiceAndCurator() throws Exception {
		Lock lock = this.registry.obtain("bike-1");
		lock.lock();
		assertThat(this.client.getChildren().forPath("/locks/bike-1")).singleElement()
			.asString()
			.matches("_c_[-0-9a-f]{36}-lock-\\d{10}");
		InterProcessMutex curator = new InterProcessMutex(this.client, "/locks/bike-1");
		CompletableFuture<Boolean> other = CompletableFuture.supplyAsync(() -> acquire(curator));
		Awaitility.await().atMost(BOUND).until(() -> this.client.getChildren().forPath("/locks/bike-1").size() == 2);
		assertThat(other).isNotDone();
		lock.unlock();
		assertThat(other).succeedsWithin(BOUND).isEqualTo(true);
	}

	private static boolean acquire(InterProcessMutex mutex) {
		try {
			mutex.acquire();
			return true;
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void heldLockIsNotEvictedFromTheCache() {
		this.registry.setCacheCapacity(1);
		this.registry.obtain("held").lock();
		this.registry.obtain("held").lock();
		for (int i = 0; i < 5; i++) {
			this.registry.obtain("other-" + i).lock();
			this.registry.obtain("other-" + i).unlock();
		}
		assertThat(this.registry.heldLocks()).containsExactly("held");
		this.registry.obtain("held").unlock();
		assertThat(this.registry.heldLocks()).containsExactly("held");
		this.registry.obtain("held").unlock();
		assertThat(this.registry.heldLocks()).isEmpty();
		this.registry.expireUnusedOlderThan(-1);
	}

	@Test
	void onlyTheHoldingThreadCanUnlock() {
		Lock lock = this.registry.obtain("bike-1");
		lock.lock();
		CompletableFuture<Void> other = CompletableFuture
			.runAsync(() -> assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock));
		assertThat(other).succeedsWithin(BOUND);
		assertThat(this.registry.heldLocks()).containsExactly("bike-1");
		lock.unlock();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
	}

	@Test
	void lostConnectionIsPublishedWithTheHeldLocks() throws InterruptedException {
		reconnectWithAShortSession();
		this.registry.obtain("bike-1").lock();
		this.registry.obtain("bike-2").lock();
		this.registry.obtain("bike-3").lock();
		this.registry.obtain("bike-3").unlock();
		this.ensemble.stop(1);
		Awaitility.await("both states").atMost(BOUND).until(() -> this.doubts.size() == 2);
		Set<String> held = Set.of("bike-1", "bike-2");
		assertThat(this.doubts).containsExactly(new HeldLocksInDoubt(HeldLocksInDoubt.State.SUSPENDED, held),
				new HeldLocksInDoubt(HeldLocksInDoubt.State.LOST, held));
	}

	@Test
	void blockedListenerDoesNotHoldUpCuratorsReportOfTheLostSession() throws InterruptedException {
		reconnectWithAShortSession();
		CompletableFuture<Void> unblocked = new CompletableFuture<>();
		var blocked = new HoldingZookeeperLockRegistry(this.client, "/locks", (doubt) -> unblocked.join());
		List<String> states = new CopyOnWriteArrayList<>();
		this.client.getConnectionStateListenable().addListener((connection, state) -> states.add(state.name()));
		blocked.obtain("bike-1").lock();
		try {
			this.ensemble.stop(1);
			Awaitility.await("the loss").atMost(BOUND).until(() -> states.contains("LOST"));
		}
		finally {
			unblocked.complete(null);
			blocked.destroy();
		}
	}

	@Test
	void lostConnectionIsNotPublishedWithoutHeldLocks() throws InterruptedException {
		reconnectWithAShortSession();
		List<String> states = new CopyOnWriteArrayList<>();
		this.registry.obtain("bike-1").lock();
		this.registry.obtain("bike-1").unlock();
		this.client.getConnectionStateListenable().addListener((connection, state) -> states.add(state.name()));
		this.ensemble.stop(1);
		Awaitility.await("the loss").atMost(BOUND).until(() -> states.contains("LOST"));
		assertThat(this.doubts).isEmpty();
	}

	@Test
	void aSlashIsStoredAsTheLockServiceStoresIt() throws Exception {
		Lock lock = this.registry.obtain("DOMAIN\\user/7");
		lock.lock();
		assertThat(this.client.getChildren().forPath("/locks/DOMAIN\\user%2F7")).hasSize(1);
		assertThat(this.registry.heldLocks()).containsExactly("DOMAIN\\user/7");
		lock.unlock();
	}

	@ParameterizedTest
	@ValueSource(longs = { Long.MIN_VALUE, 0, Long.MAX_VALUE })
	void tryLockGetsAndReentersAFreeLockWithAnyWait(long seconds) throws Exception {
		Lock lock = this.registry.obtain("bike-1");
		assertThat(lock.tryLock(seconds, TimeUnit.SECONDS)).isTrue();
		assertThat(lock.tryLock(seconds, TimeUnit.SECONDS)).isTrue();
		assertThat(queue()).hasSize(1);
	}

	@Test
	void tryLockOfABusyLockLeavesNoZnodeAndNoWatcher() throws Exception {
		new InterProcessMutex(this.client, "/locks/bike-1").acquire();
		assertThat(this.registry.obtain("bike-1").tryLock(0, TimeUnit.SECONDS)).isFalse();
		assertThat(this.registry.obtain("bike-1").tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
		assertThat(queue()).hasSize(1);
		ZooKeeper session = this.client.getZookeeperClient().getZooKeeper();
		Awaitility.await().atMost(BOUND).untilAsserted(() -> {
			List<String> watched = ReflectionTestUtils.invokeMethod(session, "getDataWatches");
			assertThat(watched).noneMatch((path) -> path.startsWith("/locks"));
		});
	}

	@Test
	void contendingThreadsLoseNoUpdate() throws Exception {
		this.client.create().forPath("/counter", new byte[] { 0 });
		Callable<Object> increment = () -> this.registry.executeLocked("bike-1", () -> {
			byte[] counter = this.client.getData().forPath("/counter");
			counter[0]++;
			return this.client.setData().forPath("/counter", counter);
		});
		ExecutorService threads = Executors.newFixedThreadPool(4);
		threads.invokeAll(Collections.nCopies(100, increment), BOUND.toSeconds(), TimeUnit.SECONDS);
		threads.shutdown();
		assertThat(this.client.getData().forPath("/counter")).containsExactly(100);
	}

	@Test
	void interruptedWaiterLeavesTheQueue() {
		Lock lock = this.registry.obtain("bike-1");
		lock.lock();
		FutureTask<Boolean> flag = new FutureTask<>(() -> {
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(lock::lockInterruptibly);
			return Thread.interrupted();
		});
		Thread waiter = new Thread(flag);
		waiter.start();
		Awaitility.await().atMost(BOUND).until(() -> queue().size() == 2);
		waiter.interrupt();
		assertThat(flag).succeedsWithin(BOUND).isEqualTo(false);
		Awaitility.await().atMost(BOUND).until(() -> queue().size() == 1);
	}

	@Test
	void interruptedHolderReentersAndUnlocks() throws Exception {
		Lock lock = this.registry.obtain("bike-1");
		lock.lock();
		Thread.currentThread().interrupt();
		lock.lock();
		lock.unlock();
		lock.unlock();
		assertThat(Thread.interrupted()).isTrue();
		assertThat(queue()).isEmpty();
	}

	@Test
	void unlockReportsADeletedZnode() throws Exception {
		Lock lock = this.registry.obtain("bike-1");
		lock.lock();
		this.client.delete().forPath(queue().iterator().next());
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
	}

	@Test
	void clientWithANamespaceReentersAndUnlocks() throws Exception {
		var shop = new HoldingZookeeperLockRegistry(this.client.usingNamespace("shop"), "/locks", this.doubts::add);
		List<String> znodes = shop.executeLocked("a",
				() -> shop.executeLocked("a", () -> this.client.getChildren().forPath("/shop/locks/a")));
		shop.destroy();
		assertThat(this.client.checkExists().forPath("/shop/locks/a/" + znodes.get(0))).isNull();
	}

	private Collection<String> queue() throws Exception {
		return new InterProcessMutex(this.client, "/locks/bike-1").getParticipantNodes();
	}

	@Test
	void aKeyIsAName() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.registry.obtain("")).withMessageContaining("name");
		assertThatIllegalArgumentException().isThrownBy(() -> this.registry.obtain(7)).withMessageContaining("7");
	}

}
