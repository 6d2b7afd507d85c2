package io.roster.locks.client.task;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.ClientAccess.Answer;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.thread.Timeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the results of {@linkplain RunRecord runs} to the lock service, in batches and
 * one request at a time. Results wait in a bounded queue during an outage, because the
 * lock service would otherwise keep their runs as lost. This class is thread-safe, and
 * none of its methods blocks.
 */
final class RunReports implements ClientAccess.Outbox {

	/** The most results that wait. Beyond that, the oldest is dropped. */
	private static final int CAPACITY = 1_000;

	private static final Logger log = LoggerFactory.getLogger(RunReports.class);

	/** The most results that the lock service accepts in one request. */
	private static final int BATCH_SIZE = 100;

	/** The size at which a batch is full. The lock service accepts 64 KB. */
	private static final int BATCH_BYTES = 48_000;

	/** The pause in which the results of tasks with the same due time gather. */
	private static final Duration GATHERING_PAUSE = Duration.ofMillis(100);

	private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(10);

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	private static final int STORED = 204;

	private static final int FORBIDDEN = 403;

	private static final int NOT_FOUND = 404;

	private final ClientAccess client;

	private final Clock clock;

	private volatile Supplier<RunRecord.@Nullable Instance> instance = () -> null;

	// Everything below is guarded by this.

	private final Deque<String> queue = new ArrayDeque<>();

	/** The future of {@link #flush()}. */
	private CompletableFuture<Boolean> drained = CompletableFuture.completedFuture(true);

	private State state = State.IDLE;

	/** The number of requests in a row that were not stored. */
	private int failures;

	private boolean hasWarned;

	private RunReports(ClientAccess client, Clock clock) {
		this.client = client;
		this.clock = clock;
	}

	static RunReports of(LockClient client) {
		return (RunReports) ClientAccess.of(client).outbox((access) -> new RunReports(access, Clock.systemUTC()));
	}

	Instant now() {
		return this.clock.instant().truncatedTo(ChronoUnit.MILLIS);
	}

	RunRecord.@Nullable Instance instance() {
		return this.instance.get();
	}

	void setInstance(Supplier<RunRecord.@Nullable Instance> instance) {
		this.instance = instance;
	}

	/** Queues the JSON object of one result. */
	synchronized void add(String report) {
		this.queue.addLast(report);
		dropOverflow();
		if (this.state == State.IDLE) {
			sendNext();
		}
	}

	private void dropOverflow() {
		while (this.queue.size() > CAPACITY) {
			this.queue.removeFirst();
		}
	}

	private void sendNext() {
		if (this.queue.isEmpty()) {
			becomeIdle();
			return;
		}
		this.state = State.SENDING;
		List<String> batch = takeBatch();
		String body = "{\"runs\":[" + String.join(",", batch) + "]}";
		var _ = this.client.postAside("/api/v1/task-runs", body, this.failures)
			.whenComplete((response, failure) -> onResponse(batch, response, failure));
	}

	private List<String> takeBatch() {
		List<String> batch = new ArrayList<>();
		int bytes = 0;
		while (batch.size() < BATCH_SIZE && bytes < BATCH_BYTES && !this.queue.isEmpty()) {
			String report = this.queue.removeFirst();
			bytes += report.getBytes(StandardCharsets.UTF_8).length;
			batch.add(report);
		}
		return batch;
	}

	private synchronized void onResponse(List<String> batch, @Nullable Answer response, @Nullable Throwable failure) {
		if (response == null || response.isRetryable()) {
			log.debug("The results of {} runs are not stored yet", batch.size(), failure);
			batch.reversed().forEach(this.queue::addFirst);
			dropOverflow();
			backOff();
			return;
		}
		if (response.status() != STORED) {
			warnOnce(response);
			// At its limit of tasks, the lock service still stores the runs of known
			// tasks.
			if (!response.hasProblemType("too-many-tasks")) {
				backOff();
				return;
			}
		}
		this.failures = 0;
		if (this.client.isClosed() || this.queue.size() >= BATCH_SIZE) {
			sendNext();
		}
		else {
			pause(GATHERING_PAUSE);
		}
	}

	private void warnOnce(Answer refusal) {
		// The lock service of roster-test, or of an earlier release, keeps no runs.
		// With access rules, it forbids a client the unknown path.
		boolean isUnknownPath = refusal.status() == NOT_FOUND || refusal.status() == FORBIDDEN;
		if (!isUnknownPath && !this.hasWarned) {
			this.hasWarned = true;
			log.warn("Runs of scheduled tasks are not recorded: {}", refusal.toException().getMessage());
		}
	}

	private void backOff() {
		this.failures++;
		if (this.client.isClosed()) {
			this.queue.clear();
			becomeIdle();
		}
		else {
			pause(Duration.ofSeconds(Math.min(this.failures, MAX_RETRY_PAUSE.toSeconds())));
		}
	}

	private void pause(Duration time) {
		this.state = State.PAUSED;
		this.client.schedule(time, this::endPause);
	}

	private synchronized void endPause() {
		if (this.state == State.PAUSED) {
			sendNext();
		}
	}

	private void becomeIdle() {
		this.state = State.IDLE;
		this.drained.complete(true);
	}

	/**
	 * Sends the waiting results of a closed client, until a request fails.
	 * @return a future that completes after that, or after two seconds
	 */
	@Override
	public synchronized CompletableFuture<?> flush() {
		CompletableFuture<Boolean> sent = new CompletableFuture<>();
		this.drained = sent;
		if (this.state != State.SENDING) {
			sendNext();
		}
		return Timeouts.completeAfter(CLOSE_TIMEOUT, sent, false);
	}

	private enum State {

		IDLE, SENDING, PAUSED

	}

}
