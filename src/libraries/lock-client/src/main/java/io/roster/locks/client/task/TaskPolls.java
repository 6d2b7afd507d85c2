package io.roster.locks.client.task;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.ClientAccess.Answer;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the scheduled tasks of this instance to the lock service every ten seconds, and
 * receives the runs that operators have requested. This class is thread-safe.
 */
public final class TaskPolls {

	private static final Logger log = LoggerFactory.getLogger(TaskPolls.class);

	private static final Duration INTERVAL = Duration.ofSeconds(10);

	/** The time in which an application schedules the rest of its tasks. */
	private static final Duration FIRST_DELAY = Duration.ofMillis(250);

	private static final int ACCEPT_ATTEMPTS = 3;

	private static final int BATCH_SIZE = 100;

	/** Leaves room for the other fields within the limit of 48 KB. */
	private static final int BATCH_BYTES = 40_000;

	private final UUID instance = UUID.randomUUID();

	private final LockClient client;

	private final ClientAccess access;

	private final Supplier<List<Map<String, Object>>> tasks;

	private final Consumer<RunRequest> requests;

	/** When each request was first offered, as a ticker value. Guarded by this. */
	private final Map<UUID, Long> offered = new HashMap<>();

	/** The number of failed polls, which selects the replica. */
	private volatile int failures;

	private volatile CompletableFuture<?> lastPoll = CompletableFuture.completedFuture(null);

	private boolean hasWarned;

	private volatile boolean isStopped;

	/**
	 * Creates polls that have not started.
	 * @param tasks returns the JSON fields of each task
	 * @param requests receives each request once, on a worker of the client
	 */
	public TaskPolls(LockClient client, Supplier<List<Map<String, Object>>> tasks, Consumer<RunRequest> requests) {
		this.client = client;
		this.access = ClientAccess.of(client);
		this.tasks = tasks;
		this.requests = requests;
	}

	/** Polls until {@link #stop()}, or until the client is closed. Does not block. */
	public void start() {
		pollAfter(FIRST_DELAY);
	}

	public void stop() {
		this.isStopped = true;
	}

	/** Polls never overlap, so a token supplier that hangs cannot use up threads. */
	private void pollAfter(Duration delay) {
		this.access.schedule(delay, () -> {
			if (this.isStopped) {
				return;
			}
			pollAfter(INTERVAL);
			if (this.lastPoll.isDone()) {
				this.lastPoll = CompletableFuture.supplyAsync(this.tasks, this.access.workers())
					.thenCompose(this::sendAll)
					.whenComplete((_, failure) -> {
						if (failure != null) {
							warnOnce(failure.toString());
						}
					});
			}
		});
	}

	private CompletableFuture<?> sendAll(List<Map<String, Object>> descriptions) {
		return CompletableFuture
			.allOf(toBatches(descriptions).stream().map(this::send).toArray(CompletableFuture<?>[]::new));
	}

	private static List<List<Map<String, Object>>> toBatches(Collection<Map<String, Object>> tasks) {
		List<List<Map<String, Object>>> batches = new ArrayList<>();
		int bytes = 0;
		for (Map<String, Object> task : tasks) {
			int size = Json.write(task).getBytes(StandardCharsets.UTF_8).length;
			if (batches.isEmpty() || batches.getLast().size() == BATCH_SIZE || bytes + size > BATCH_BYTES) {
				batches.add(new ArrayList<>());
				bytes = 0;
			}
			batches.getLast().add(task);
			bytes += size;
		}
		return batches;
	}

	private CompletableFuture<?> send(List<Map<String, Object>> batch) {
		Map<String, Object> body = new HashMap<>(Map.of("instance", this.instance, "owner", this.client.owner(),
				"standingBy", this.client.isStandingBy(), "tasks", batch));
		String application = this.access.application();
		if (application != null) {
			body.put("application", application);
		}
		int attempt = this.failures;
		return this.access.postAside("/api/v1/task-polls", Json.write(body), attempt).handleAsync((answer, failure) -> {
			if (answer == null || answer.isRetryable()) {
				log.debug("The scheduled tasks could not be reported", failure);
				this.failures = attempt + 1;
			}
			else {
				onAnswer(answer);
			}
			return true;
		}, this.access.workers());
	}

	private void onAnswer(Answer answer) {
		if (answer.status() != 200) {
			// The lock service of roster-test has no tasks, and may forbid the path.
			if (!Set.of(403, 404).contains(answer.status())) {
				warnOnce(String.valueOf(answer.toException().getMessage()));
			}
			return;
		}
		for (Json offer : answer.body().field("requests").elements()) {
			UUID run = UUID.fromString(offer.field("run").text());
			if (!this.isStopped && isNew(run)) {
				this.requests
					.accept(new RunRequest(offer.field("task").text(), run, offer.field("requestedBy").text()));
			}
		}
	}

	/** The lock service offers a request for 30 s at most. */
	private synchronized boolean isNew(UUID run) {
		long now = this.access.now();
		this.offered.values().removeIf((time) -> now - time > Duration.ofMinutes(10).toNanos());
		return this.offered.putIfAbsent(run, now) == null;
	}

	private synchronized void warnOnce(String reason) {
		if (!this.hasWarned) {
			this.hasWarned = true;
			log.warn("Scheduled tasks are not reported, so they cannot be run by hand, and a missed occurrence "
					+ "raises no alert: {}", reason);
		}
	}

	/**
	 * Asks the lock service for the right to run a request, without blocking.
	 * @return a future that completes with {@code true} in exactly one instance, or in
	 * none if the request has expired
	 */
	public CompletableFuture<Boolean> accept(RunRequest request) {
		String body = Json
			.write(Map.of("instance", this.instance, "owner", this.client.owner(), "task", request.task()));
		return accept("/api/v1/task-requests/" + request.run() + "/acceptance", body, 0);
	}

	/** An acceptance is idempotent, and the answer to an earlier one may be lost. */
	private CompletableFuture<Boolean> accept(String path, String body, int attempt) {
		CompletableFuture<Answer> sent = this.access.postAside(path, body, this.failures + attempt);
		return sent.handle((answer, _) -> answer != null && !answer.isRetryable()).thenCompose((isAnswered) -> {
			if (isAnswered) {
				return sent.thenApply(TaskPolls::isAccepted);
			}
			if (attempt + 1 == ACCEPT_ATTEMPTS) {
				throw ClientAccess.unavailable("the lock service did not answer, so the requested run does not start");
			}
			return accept(path, body, attempt + 1);
		});
	}

	private static boolean isAccepted(Answer answer) {
		if (answer.status() != 204 && !answer.hasProblemType("task-request-gone")) {
			throw answer.toException();
		}
		return answer.status() == 204;
	}

}
