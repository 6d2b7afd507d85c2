package io.roster.locks.client;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The record of one run of a scheduled task. Its start costs no request, because the
 * metadata of the run's lease describes it. Its first result is {@linkplain RunReports
 * reported} in the background, and later results are ignored. No method blocks. This
 * class is thread-safe, and intended for internal use by Roster.
 */
public final class TaskRun {

	/** The key of the metadata that describes a run. */
	static final String METADATA_KEY = "roster.run";

	private final LockClient client;

	private final UUID id = UUID.randomUUID();

	/** The fields that the metadata and the report have in common. */
	private final Map<String, Object> description = new LinkedHashMap<>();

	private final Supplier<@Nullable Instant> nextDue;

	private final boolean promisesResult;

	private final AtomicBoolean isReported = new AtomicBoolean();

	private volatile @Nullable Start start;

	private TaskRun(LockClient client, String name, String identity, Supplier<@Nullable Instant> nextDue,
			boolean promisesResult) {
		this.client = client;
		this.nextDue = nextDue;
		this.promisesResult = promisesResult;
		this.description.put("task", client.taskScope().taskId(name, identity));
		this.description.put("name", name);
		putIfPresent(this.description, "application", client.taskScope().application());
		Instance instance = client.runReports().instance();
		if (instance != null) {
			this.description.put("service", instance.service());
			this.description.put("endpoint", instance.endpoint());
		}
	}

	/**
	 * Creates a run that will have a result, or else counts as lost.
	 * @param client the client that takes the locks of the task
	 * @param name the readable name of the task
	 * @param identity a text that distinguishes tasks with the same name
	 * @param due the due time, if the task has one
	 * @param nextDue returns the next due time as of now, if there is one
	 * @param nextDueBy for a fixed rate, the end of the next period
	 * @return the run, which has not begun
	 */
	public static TaskRun withResult(LockClient client, String name, String identity, @Nullable Instant due,
			Supplier<@Nullable Instant> nextDue, @Nullable Instant nextDueBy) {
		TaskRun run = new TaskRun(client, name, identity, nextDue, true);
		putIfPresent(run.description, "due", due);
		putIfPresent(run.description, "nextDueBy", nextDueBy);
		return run;
	}

	/**
	 * Creates a run of which only the start and the end become known.
	 * @param client the client that takes the locks of the task
	 * @param name the name of the task
	 * @return the run, which has not begun
	 */
	public static TaskRun withoutResult(LockClient client, String name) {
		return new TaskRun(client, name, "", () -> null, false);
	}

	/**
	 * Sets how the runs of a client name their instance.
	 * @param client the client
	 * @param instance returns the instance, or {@code null} if the application is not
	 * registered. Must neither block nor throw
	 */
	public static void nameInstance(LockClient client, Supplier<@Nullable Instance> instance) {
		client.runReports().setInstance(instance);
	}

	/**
	 * Adds this run to the metadata of a lease. Only one lease of a run may have it.
	 * @param options the options of the lease
	 * @return the new options
	 */
	public AcquireOptions announce(AcquireOptions options) {
		Map<String, Object> fields = new LinkedHashMap<>(this.description);
		fields.put("run", this.id);
		fields.put("start", this.client.runReports().now());
		putIfPresent(fields, "nextDue", this.nextDue.get());
		fields.put("announced", this.promisesResult);
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.put(METADATA_KEY, Json.write(fields));
		return options.withMetadata(metadata);
	}

	/**
	 * Reverses {@link #announce}, for the other leases of a run.
	 * @param options the options of a lease
	 * @return the new options
	 */
	public static AcquireOptions withoutAnnouncement(AcquireOptions options) {
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.remove(METADATA_KEY);
		return options.withMetadata(metadata);
	}

	/**
	 * Begins the run. If it promises a result, the loss of a lease is reported at once,
	 * because the work may never end.
	 * @param owner the owner of the leases
	 * @param leases the leases under which the work runs
	 */
	public void begin(String owner, Collection<HeldLock> leases) {
		this.start = new Start(owner, leases, this.client.runReports().now(), this.client.now());
		if (!this.promisesResult) {
			return;
		}
		for (HeldLock lease : leases) {
			lease.onEnd(() -> {
				if (lease.loss() != null) {
					reportEnd("LOST", null);
				}
			});
		}
	}

	/** Reports that the work has ended well. */
	public void succeeded() {
		end("SUCCEEDED", null);
	}

	/**
	 * Reports that the work has failed.
	 * @param exception the class of the exception, if it is known. The message stays in
	 * this process, because it may contain a password
	 */
	public void failed(@Nullable Class<? extends Throwable> exception) {
		end("FAILED", exception);
	}

	/** Reports that the work has ended, with an unknown result. */
	public void ended() {
		end("ENDED", null);
	}

	private void end(String result, @Nullable Class<? extends Throwable> exception) {
		for (HeldLock lease : Objects.requireNonNull(this.start).leases()) {
			// After a pause of the process, this check may be the first to find the loss.
			var _ = lease.isValid();
		}
		reportEnd(result, exception);
	}

	private void reportEnd(String result, @Nullable Class<? extends Throwable> exception) {
		Start begun = Objects.requireNonNull(this.start);
		Map<String, Object> fields = createReport(result, begun.owner(), begun.time());
		fields.put("durationMs", TimeUnit.NANOSECONDS.toMillis(this.client.now() - begun.ticks()));
		if (exception != null) {
			fields.put("exception", exception.getName());
		}
		report(fields);
	}

	/**
	 * Reports that the run does not take place.
	 * @param owner the owner that its leases would have had
	 * @param reason the name of the reason
	 * @param holder the owner that has held a busy lock, if it is known
	 */
	public void skipped(String owner, String reason, @Nullable String holder) {
		Map<String, Object> fields = createReport("SKIPPED", owner, this.client.runReports().now());
		fields.put("reason", reason);
		putIfPresent(fields, "holder", holder);
		report(fields);
	}

	private Map<String, Object> createReport(String result, String owner, Instant time) {
		Map<String, Object> fields = new LinkedHashMap<>(this.description);
		fields.put("id", this.id);
		fields.put("result", result);
		fields.put("owner", owner);
		fields.put("start", time);
		putIfPresent(fields, "nextDue", this.nextDue.get());
		return fields;
	}

	private void report(Map<String, Object> fields) {
		if (this.isReported.compareAndSet(false, true)) {
			this.client.runReports().add(Json.write(fields));
		}
	}

	private static void putIfPresent(Map<String, Object> fields, String name, @Nullable Object value) {
		if (value != null) {
			fields.put(name, value);
		}
	}

	/**
	 * An instance, as the registry lists it.
	 *
	 * @param service the name of its service
	 * @param endpoint its address, as {@code host:port}
	 */
	public record Instance(String service, String endpoint) {
	}

	private record Start(String owner, Collection<HeldLock> leases, Instant time, long ticks) {
	}

}
