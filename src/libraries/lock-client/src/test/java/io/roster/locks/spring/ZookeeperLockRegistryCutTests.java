package io.roster.locks.spring;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The {@code zookeeper} registry when its connection is cut or its session ends. */
// A test that fails between lock and unlock needs no lock any more.
@SuppressWarnings("LockNotBeforeTry")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ZookeeperLockRegistryCutTests {

	private static final Duration BOUND = Duration.ofSeconds(60);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final TcpProxy proxy = new TcpProxy(this.ensemble.connectString());

	private final Application proxied = new Application(this.proxy.connectString());

	private final Application other = new Application(this.ensemble.connectString());

	@AfterEach
	void stop() {
		this.proxy.mend();
		this.proxied.close();
		this.other.close();
		this.proxy.close();
		this.ensemble.close();
	}

	@Test
	void leaderStepsDownDuringALongSilentCutAndReturnsAsAWaiter() {
		this.proxied.lead();
		this.other.initiator.start();
		this.proxy.keepRequests();
		await(this.other::isLeader);
		assertThat(this.proxied.events).containsExactly(OnGrantedEvent.class, OnRevokedEvent.class);
		this.proxy.mend();
		await(() -> queueLength() == 2);
		assertThat(this.proxied.isLeader()).isFalse();
		this.other.initiator.stop();
		await(this.proxied::isLeader);
	}

	@Test
	void leaderThatSteppedDownInAShortCutFreesTheLockWhenItStops() {
		this.proxied.lead();
		this.proxy.cut();
		await(() -> !this.proxied.isLeader());
		this.proxy.mend();
		await(this.proxied::isLeader);
		this.other.initiator.start();
		this.proxied.initiator.stop();
		await(this.other::isLeader);
	}

	@Test
	void reentryAndUnlockSurviveBrokenConnections() throws Exception {
		Lock lock = this.proxied.lock();
		lock.lock();
		this.proxy.cut();
		lock.lock();
		lock.unlock();
		this.proxy.mend();
		lock.lockInterruptibly();
		lock.unlock();
		this.proxy.breakConnections();
		lock.unlock();
		assertThat(queueLength()).isZero();
	}

	@Test
	void holdOutlastsAReentryThatZooKeeperConfirmsLate() throws Exception {
		ExecutorService checks = Executors.newSingleThreadExecutor();
		this.proxied.registry.setMutexTaskExecutor(new TaskExecutorAdapter(checks));
		Lock lock = this.proxied.lock();
		lock.lock();
		this.proxy.keepAnswers();
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::tryLock);
		this.proxy.mend();
		checks.shutdown();
		await(checks::isTerminated);
		lock.unlock();
		assertThat(queueLength()).isZero();
	}

	/** A leader must step down before its session of ten seconds expires. */
	@ParameterizedTest
	@CsvSource({ "0, 3333", "3000, 3333", "4000, 4000", "20000, 20000" })
	void reentryWaitsForAThirdOfTheSessionOrTheGivenTime(long givenMillis, long expectedMillis) throws Exception {
		TimeoutRecorder checks = new TimeoutRecorder();
		this.proxied.registry.setMutexTaskExecutor(checks);
		Lock lock = this.proxied.lock();
		lock.lock();
		assertThat(lock.tryLock(givenMillis, TimeUnit.MILLISECONDS)).isTrue();
		assertThat(checks.timeoutsMillis).containsExactly(expectedMillis);
	}

	@Test
	void tryLockWithoutAConnectionReturnsFalse() throws Exception {
		this.proxy.cut();
		assertThat(this.proxied.lock().tryLock(0, TimeUnit.SECONDS)).isFalse();
	}

	@Test
	void reentryAndUnlockReportAnEndedSession() throws Exception {
		Lock lock = this.proxied.lock();
		Lock enteredOnce = this.proxied.registry.obtain("report");
		lock.lock();
		enteredOnce.lock();
		this.ensemble.closeSession(this.proxied.session().getSessionId());
		assertThat(CompletableFuture.runAsync(lock::lock)).succeedsWithin(BOUND);
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::tryLock);
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::lock);
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::lockInterruptibly);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(enteredOnce::unlock);
		assertThat(lock.tryLock(0, TimeUnit.SECONDS)).as("the other thread still holds").isFalse();
	}

	@Test
	void waiterDoesNotHoldThroughTheZnodeOfAnAbandonedSession() throws Exception {
		this.other.lock().lock();
		CompletableFuture<Void> waiter = CompletableFuture.runAsync(this.proxied.lock()::lock);
		await(() -> queueLength() == 2);
		this.proxied.session().getTestable().injectSessionExpiration();
		this.other.lock().unlock();
		assertThat(waiter).succeedsWithin(BOUND);
		String znode = this.other.client.getChildren().forPath("/locks/dispatch").get(0);
		assertThat(this.other.client.checkExists().forPath("/locks/dispatch/" + znode).getEphemeralOwner())
			.isEqualTo(this.proxied.session().getSessionId());
	}

	private int queueLength() throws Exception {
		return new InterProcessMutex(this.other.client, "/locks/dispatch").getParticipantNodes().size();
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(BOUND).until(condition);
	}

	/** Runs each task at once, and records how long its caller would have waited. */
	private static final class TimeoutRecorder implements AsyncTaskExecutor {

		private final List<Long> timeoutsMillis = new CopyOnWriteArrayList<>();

		@Override
		public void execute(Runnable task) {
			task.run();
		}

		@Override
		public <T> Future<T> submit(Callable<T> task) {
			FutureTask<T> future = new FutureTask<>(task) {

				@Override
				public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
					TimeoutRecorder.this.timeoutsMillis.add(unit.toMillis(timeout));
					return get();
				}

			};
			execute(future);
			return future;
		}

	}

	private static final class Application {

		private final List<Class<?>> events = new CopyOnWriteArrayList<>();

		private final CuratorFramework client;

		private final HoldingZookeeperLockRegistry registry;

		private final LockRegistryLeaderInitiator initiator;

		Application(String connectString) {
			this.client = CuratorFrameworkFactory.newClient(connectString, 10_000, 10_000,
					new ExponentialBackoffRetry(50, 10, 500));
			this.client.start();
			await(this.client.getZookeeperClient()::isConnected);
			this.registry = new HoldingZookeeperLockRegistry(this.client, "/locks", (doubt) -> {
			});
			this.initiator = new LockRegistryLeaderInitiator(this.registry,
					new DefaultCandidate(connectString, "dispatch"));
			this.initiator.setApplicationEventPublisher((event) -> this.events.add(event.getClass()));
		}

		Lock lock() {
			return this.registry.obtain("dispatch");
		}

		ZooKeeper session() throws Exception {
			return this.client.getZookeeperClient().getZooKeeper();
		}

		void lead() {
			this.initiator.start();
			await(this::isLeader);
		}

		boolean isLeader() {
			return this.initiator.getContext().isLeader();
		}

		void close() {
			this.initiator.stop();
			this.registry.destroy();
			this.client.close();
		}

	}

}
