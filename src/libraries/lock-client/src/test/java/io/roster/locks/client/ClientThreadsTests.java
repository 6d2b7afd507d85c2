package io.roster.locks.client;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * As in a container that has reached its limit of threads for a moment.
 */
class ClientThreadsTests {

	/** More than any process may have. */
	private static final long TOO_LARGE_STACK = 1L << 50;

	private final CountDownLatch done = new CountDownLatch(1);

	@Test
	void taskRunsLaterIfNoThreadCanBeStarted() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).workers().execute(this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void aListenerIsCalledLater() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).execute(this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void aTimerRunsLater() throws InterruptedException {
		new ClientThreads(ClientThreadsTests::startsLater).schedule(Duration.ofMillis(1), this.done::countDown);
		assertThat(this.done.await(30, TimeUnit.SECONDS)).isTrue();
	}

	/** Makes threads of which the first two cannot start. */
	private static ThreadFactory startsLater(String name) {
		AtomicInteger made = new AtomicInteger();
		return (task) -> {
			Thread thread = new Thread(null, task, name, (made.incrementAndGet() > 2) ? 0 : TOO_LARGE_STACK);
			thread.setDaemon(true);
			return thread;
		};
	}

}
