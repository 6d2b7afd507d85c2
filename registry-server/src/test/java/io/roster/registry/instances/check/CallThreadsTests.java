package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CallThreadsTests {

	private static final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	@AfterAll
	static void stop() {
		timer.shutdownNow();
	}

	@Test
	void busyPrincipalsLeaveThreadsForOthers() throws Exception {
		CountDownLatch end = new CountDownLatch(1);
		AtomicInteger calls = new AtomicInteger();
		try (CallThreads threads = new CallThreads(Thread::new, timer)) {
			for (String greedy : new String[] { "one", "two" }) {
				for (int i = 0; i < 400; i++) {
					threads.execute(greedy, () -> {
						calls.incrementAndGet();
						await(end);
					});
				}
			}
			CountDownLatch called = new CountDownLatch(20);
			for (int i = 0; i < 20; i++) {
				threads.execute("modest", called::countDown);
			}
			assertThat(called.await(30, TimeUnit.SECONDS)).isTrue();
			Awaitility.await()
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(calls.get()).isBetween(100, 149));
			end.countDown();
			Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(calls).hasValue(800));
		}
	}

	private static void await(CountDownLatch end) {
		try {
			end.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Test
	void callsContinueAfterACallOrTheCreationOfAThreadFails() throws Exception {
		AtomicBoolean full = new AtomicBoolean(true);
		ThreadFactory factory = (task) -> {
			if (full.getAndSet(false)) {
				throw new OutOfMemoryError("unable to create a thread, as this test wants it");
			}
			Thread thread = new Thread(task);
			thread.setUncaughtExceptionHandler((same, ex) -> {
			});
			return thread;
		};
		try (CallThreads threads = new CallThreads(factory, timer)) {
			CountDownLatch called = new CountDownLatch(500);
			for (int i = 0; i < 500; i++) {
				threads.execute("one", () -> {
					called.countDown();
					throw new StackOverflowError("as this test wants it");
				});
			}
			assertThat(called.await(30, TimeUnit.SECONDS)).isTrue();
		}
	}

}
