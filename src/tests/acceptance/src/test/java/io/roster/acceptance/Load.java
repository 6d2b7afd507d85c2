package io.roster.acceptance;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import org.awaitility.Awaitility;

/**
 * Clients that send a request again and again until they are closed. More requests than
 * necessary would only take the processor from the applications under test.
 */
public final class Load implements AutoCloseable {

	/** Up to 50 requests a second. */
	private static final Duration PAUSE = Duration.ofMillis(20);

	private final ScheduledExecutorService clients;

	private final AtomicInteger answers = new AtomicInteger();

	private final List<Http.Answer> failures = new CopyOnWriteArrayList<>();

	private Load(int clients) {
		this.clients = Executors.newScheduledThreadPool(clients);
	}

	/**
	 * Starts asking.
	 * @param uri the address
	 * @param clients how many at a time
	 * @return the load
	 */
	public static Load on(URI uri, int clients) {
		return on(() -> Http.get(uri), clients, PAUSE);
	}

	/**
	 * Starts to send any request.
	 * @param request sends it
	 * @param clients how many at a time
	 * @param pause how long each client waits after an answer
	 * @return the load
	 */
	public static Load on(Supplier<Http.Answer> request, int clients, Duration pause) {
		Load load = new Load(clients);
		for (int i = 0; i < clients; i++) {
			load.clients.scheduleWithFixedDelay(() -> load.send(request), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
		}
		return load;
	}

	private void send(Supplier<Http.Answer> request) {
		Http.Answer answer = request.get();
		if (!answer.is(200)) {
			this.failures.add(answer);
		}
		this.answers.incrementAndGet();
	}

	/**
	 * Waits for so many more answers.
	 * @param more how many
	 */
	public void awaitAnswers(int more) {
		int goal = this.answers.get() + more;
		Awaitility.await(more + " more answers").atMost(Duration.ofSeconds(60)).until(() -> this.answers.get() >= goal);
	}

	/**
	 * The answers that were not 200.
	 * @return all of them
	 */
	public List<Http.Answer> failures() {
		return this.failures;
	}

	@Override
	public void close() {
		this.clients.shutdown();
		boolean ended;
		try {
			ended = this.clients.awaitTermination(70, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("interrupted", ex);
		}
		if (!ended) {
			throw new IllegalStateException("the load did not end");
		}
	}

}
