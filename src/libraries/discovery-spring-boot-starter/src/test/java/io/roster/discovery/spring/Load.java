package io.roster.discovery.spring;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Some hundred requests per second, until it is stopped. Each is answered with the port
 * of the instance.
 */
public final class Load implements AutoCloseable {

	private static final Duration PAUSE = Duration.ofMillis(5);

	private final Map<String, AtomicInteger> answers = new ConcurrentHashMap<>();

	private final Map<String, Exception> failures = new ConcurrentHashMap<>();

	private final AtomicBoolean stopped = new AtomicBoolean();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	/**
	 * Begins to send requests.
	 * @param client who sends them
	 * @param concurrent how many it sends at a time
	 */
	public void start(String client, int concurrent, Supplier<String> request) {
		for (int i = 0; i < concurrent; i++) {
			this.threads.execute(() -> send(client, request));
		}
	}

	private void send(String client, Supplier<String> request) {
		while (!this.stopped.get()) {
			try {
				count(client, request.get()).incrementAndGet();
			}
			catch (RuntimeException ex) {
				this.failures.put(client, ex);
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
	}

	private AtomicInteger count(String client, String port) {
		return this.answers.computeIfAbsent(client + " from " + port, (key) -> new AtomicInteger());
	}

	public int answers(String client, String port) {
		return count(client, port).get();
	}

	public void forgetAnswers() {
		this.answers.clear();
	}

	/**
	 * Waits for the last answers.
	 * @return the last failure of each client that had one
	 */
	public Map<String, Exception> stop() throws InterruptedException {
		close();
		assertThat(this.threads.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
		return this.failures;
	}

	@Override
	public void close() {
		this.stopped.set(true);
		this.threads.shutdown();
	}

}
