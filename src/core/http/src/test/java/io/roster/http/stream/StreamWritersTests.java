package io.roster.http.stream;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StreamWritersTests {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	@AfterEach
	void stop() {
		this.threads.shutdownNow();
	}

	@Test
	void aThousandStreamsTakeAsManyThreadsAsMayWrite() throws Exception {
		StreamWriters writers = new StreamWriters(this.threads, 2);
		AtomicInteger writing = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		CountDownLatch written = new CountDownLatch(1000);
		for (int i = 0; i < 1000; i++) {
			writers.execute(() -> {
				most.accumulateAndGet(writing.incrementAndGet(), Math::max);
				writing.decrementAndGet();
				written.countDown();
			});
		}
		assertThat(written.await(30, TimeUnit.SECONDS)).isTrue();
		assertThat(most.get()).isBetween(1, 2);
	}

	@Test
	void aReaderThatDoesNotReadHoldsUpNobody() throws Exception {
		StreamWriters writers = new StreamWriters(this.threads, 1);
		CountDownLatch hasRead = new CountDownLatch(3);
		CountDownLatch written = new CountDownLatch(3);
		for (int i = 0; i < 3; i++) {
			writers.execute(() -> {
				awaitReader(writers, hasRead);
				written.countDown();
			});
		}
		for (int i = 0; i < 3; i++) {
			writers.execute(hasRead::countDown);
		}
		assertThat(written.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void aTaskThatFailsIsNotTheLast() throws Exception {
		StreamWriters writers = new StreamWriters(this.threads, 1);
		CountDownLatch written = new CountDownLatch(1);
		writers.execute(() -> {
			throw new IllegalStateException("for this test");
		});
		writers.execute(written::countDown);
		assertThat(written.await(30, TimeUnit.SECONDS)).isTrue();
	}

	private static void awaitReader(StreamWriters writers, CountDownLatch hasRead) {
		try {
			writers.runBlocking(() -> {
				try {
					hasRead.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			});
		}
		catch (IOException ex) {
			throw new AssertionError(ex);
		}
	}

}
