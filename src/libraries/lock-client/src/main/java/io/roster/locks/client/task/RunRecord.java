package io.roster.locks.client.task;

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

import io.roster.locks.RunLease;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.ClientAccess;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LostLock;
import io.roster.locks.client.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The record of one run of a scheduled task. Its start costs no request, because the
 * metadata of the run's lease describes it. Its first result is {@linkplain RunReports
 * reported} in the background, and later results are ignored. No method blocks. This
 * class is thread-safe.
 */
public final class RunRecord {

	private final ClientAccess access;

	private final RunReports reports;

	private UUID id = UUID.randomUUID();

	/** The fields that the metadata and the report have in common. */
	private final Map<String, Object> description = new LinkedHashMap<>();

	private final Supplier<@Nullable Instant> nextDue;

	private final boolean promisesResult;

	private final AtomicBoolean isReported = new AtomicBoolean();

	private volatile @Nullable Start start;

	private RunRecord(LockClient client, String name, String identity, Supplier<@Nullable Instant> nextDue,
			boolean promisesResult) {
		this.access = ClientAccess.of(client);
		this.reports = RunReports.of(client);
		this.nextDue = nextDue;
		this.promisesResult = promisesResult;
		this.description.put("task", this.access.taskId(name, identity));
		this.description.put("name", name);
		putIfPresent(this.description, "application", this.access.application());
		Instance instance = this.reports.instance();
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
	public static RunRecord withResult(LockClient client, String name, String identity, @Nullable Instant due,
			Supplier<@Nullable Instant> nextDue, @Nullable Instant nextDueBy) {
		RunRecord run = new RunRecord(client, name, identity, nextDue, true);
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
	public static RunRecord withoutResult(LockClient client, String name) {
		return new RunRecord(client, name, "", () -> null, false);
	}

	/**
	 * Makes this the run that an operator has requested. Must be called before the run is
	 * shared with other threads.
	 * @param request the request
	 * @param isFirstAttempt whether the run takes the id of the request
	 */
	public void answer(RunRequest request, boolean isFirstAttempt) {
		this.description.put("requestedBy", request.requestedBy());
		if (isFirstAttempt) {
			this.id = request.run();
		}
	}

	/**
	 * Returns whether a lease was refused because the task that it announces is paused.
	 * @param failure the failure of the request for the lease
	 * @return {@code true} if the run is to be skipped
	 */
	public static boolean isPaused(Throwable failure) {
		return ClientAccess.isRefusal(failure, "task-paused");
	}

	/**
	 * Sets how the runs of a client name their instance.
	 * @param client the client
	 * @param instance returns the instance, or {@code null} if the application is not
	 * registered. Must neither block nor throw
	 */
	public static void nameInstance(LockClient client, Supplier<@Nullable Instance> instance) {
		RunReports.of(client).setInstance(instance);
	}

	/**
	 * Adds this run to the metadata of a lease. Only one lease of a run may have it.
	 * @param options the options of the lease
	 * @return the new options
	 */
	public AcquireOptions announce(AcquireOptions options) {
		Map<String, Object> fields = new LinkedHashMap<>(this.description);
		fields.put("run", this.id);
		fields.put("start", this.reports.now());
		putIfPresent(fields, "nextDue", this.nextDue.get());
		fields.put("announced", this.promisesResult);
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.put(RunLease.METADATA_KEY, Json.write(fields));
		return options.withMetadata(metadata);
	}

	/**
	 * Reverses {@link #announce}, for the other leases of a run.
	 * @param options the options of a lease
	 * @return the new options
	 */
	public static AcquireOptions withoutAnnouncement(AcquireOptions options) {
		Map<String, String> metadata = new HashMap<>(options.metadata());
		metadata.remove(RunLease.METADATA_KEY);
		return options.withMetadata(metadata);
	}

	/**
	 * Begins the run. If it promises a result, the loss of a lease is reported at once,
	 * because the work may never end.
	 * @param owner the owner of the leases
	 * @param leases the leases under which the work runs
	 */
	public void begin(String owner, Collection<HeldLock> leases) {
		this.start = new Start(owner, leases, this.reports.now(), this.access.now());
		if (!this.promisesResult) {
			return;
		}
		for (HeldLock lease : leases) {
			ClientAccess.onLoss(lease, (loss) -> reportEnd("LOST", reasonOf(loss), null));
		}
	}

	private static @Nullable String reasonOf(LostLock loss) {
		return switch (loss.reason()) {
			case HELD_TOO_LONG -> "MAX_HOLD";
			case REVOKED -> "REVOKED";
			case EXPIRED, GONE, CLIENT_CLOSED -> null;
		};
	}

	/** Reports that the work has ended well. */
	public void succeeded() {
		end("SUCCEEDED", null, null);
	}

	/**
	 * Reports that the work has failed.
	 * @param exception the class of the exception. The message stays in this process,
	 * because it may contain a password
	 */
	public void failed(Class<? extends Throwable> exception) {
		end("FAILED", null, exception);
	}

	/** Reports that the work has thrown nothing, but its transaction was rolled back. */
	public void rolledBack() {
		end("FAILED", "ROLLED_BACK", null);
	}

	/** Reports that the work has ended, with an unknown result. */
	public void ended() {
		end("ENDED", null, null);
	}

	private void end(String result, @Nullable String reason, @Nullable Class<? extends Throwable> exception) {
		for (HeldLock lease : Objects.requireNonNull(this.start).leases()) {
			// After a pause of the process, this check may be the first to find the loss.
			ClientAccess.checkDeadline(lease);
		}
		reportEnd(result, reason, exception);
	}

	private void reportEnd(String result, @Nullable String reason, @Nullable Class<? extends Throwable> exception) {
		Start begun = Objects.requireNonNull(this.start);
		Map<String, Object> fields = createReport(result, begun.owner(), begun.time());
		fields.put("durationMs", TimeUnit.NANOSECONDS.toMillis(this.access.now() - begun.ticks()));
		putIfPresent(fields, "reason", reason);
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
		Map<String, Object> fields = createReport("SKIPPED", owner, this.reports.now());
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
			this.reports.add(Json.write(fields));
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
