package io.roster.lockcontract;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

import org.springframework.context.ApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The calls of a {@link Caller}, as a user writes them. */
final class Calls {

	private Calls() {
	}

	static void lockClient(ApplicationContext application, Work work) throws InterruptedException {
		try (HeldLock lock = application.getBean(LockClient.class).acquire(lockName(application))) {
			work.run(lock::isHeld);
		}
	}

	static void method(ApplicationContext application, Work work) {
		application.getBean(LockedMethods.class).plain(work);
	}

	static void severalLocks(ApplicationContext application, Work work) {
		application.getBean(LockedMethods.class).severalLocks(work);
	}

	static void inTransaction(ApplicationContext application, Work work) {
		new TransactionTemplate(application.getBean(JdbcTransactionManager.class)).executeWithoutResult((status) -> {
			HeldLock lock = application.getBean(LockedMethods.class).returnAtOnce();
			work.run(lock::isHeld);
		});
	}

	static void future(ApplicationContext application, Work work) throws Exception {
		awaitOrCancel(application.getBean(LockedMethods.class).future(work));
	}

	static void async(ApplicationContext application, Work work) throws Exception {
		awaitOrCancel(application.getBean(LockedMethods.class).async(work));
	}

	static void mono(ApplicationContext application, Work work) {
		application.getBean(LockedMethods.class).mono(work).block();
	}

	static void flux(ApplicationContext application, Work work) {
		application.getBean(LockedMethods.class).flux(work).blockLast();
	}

	static void suspending(ApplicationContext application, Work work) {
		CoroutinesKt.callSuspending(application.getBean(Coroutines.class), (lock) -> work.run(lock::isHeld)).block();
	}

	static void flow(ApplicationContext application, Work work) {
		CoroutinesKt.collectFlow(application.getBean(Coroutines.class), (lock) -> work.run(lock::isHeld)).block();
	}

	static void registry(ApplicationContext application, Work work) throws InterruptedException {
		LockRegistry<?> registry = application.getBean(LockRegistry.class);
		Lock lock = registry.obtain(lockName(application));
		lock.lockInterruptibly();
		try {
			work.run(() -> canReenter(lock));
		}
		finally {
			lock.unlock();
		}
	}

	static void shedLock(ApplicationContext application, Work work) {
		LockProvider provider = application.getBean(LockProvider.class);
		String name = lockName(application);
		Optional<SimpleLock> granted = Conditions.await("ShedLock grants " + name)
			.pollInterval(Duration.ofMillis(500))
			.failFast("the call is cancelled", Thread.currentThread()::isInterrupted)
			.until(() -> provider.lock(new LockConfiguration(Instant.now(), name, Settings.TTL, Duration.ZERO)),
					Optional::isPresent);
		SimpleLock[] lock = { granted.orElseThrow() };
		work.run(() -> {
			Optional<SimpleLock> extended = lock[0].extend(Settings.TTL, Duration.ZERO);
			lock[0] = extended.orElse(lock[0]);
			return extended.isPresent();
		});
		lock[0].unlock();
	}

	private static boolean canReenter(Lock lock) throws InterruptedException {
		if (!lock.tryLock(Settings.TTL.toSeconds() / 2, TimeUnit.SECONDS)) {
			return false;
		}
		lock.unlock();
		return true;
	}

	private static void awaitOrCancel(Future<?> result) throws InterruptedException, ExecutionException {
		try {
			result.get();
		}
		finally {
			result.cancel(true);
		}
	}

	private static String lockName(ApplicationContext application) {
		return application.getBean(Settings.class).lock();
	}

}
