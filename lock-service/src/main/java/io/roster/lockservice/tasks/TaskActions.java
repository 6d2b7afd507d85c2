package io.roster.lockservice.tasks;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.roster.coordination.thread.TaskThread;
import io.roster.locks.AuditRecord;
import io.roster.locks.EndResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.RunLease;
import io.roster.locks.api.LockApiResponse;
import io.roster.locks.api.LockProblem;
import io.roster.locks.replica.ZooKeeperLocks;
import io.swagger.v3.oas.annotations.media.Schema;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * What operators do with tasks. Each action is recorded in the audit trail. No method
 * blocks. A future has the answer of the HTTP API, and fails with a
 * {@link LocksUnavailableException} during an outage. Thread-safe.
 */
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public final class TaskActions {

	private static final LockApiResponse UNKNOWN = LockProblem.NOT_FOUND.because("No task has this id.");

	private final ZooKeeperLocks locks;

	private final RunStore store;

	private final ZnodeTree state;

	private final Pauses pauses;

	private final PublishedReports reports;

	private final RunRequests requests;

	private final TaskViews views;

	private final TaskThread thread;

	private final Clock clock;

	/**
	 * Asks one instance to run a task, and waits for {@link RunRequests#PATIENCE} at
	 * most.
	 */
	public CompletableFuture<LockApiResponse> run(String id, Actor actor) {
		return withTask(id, actor, (task) -> {
			if (this.reports.scheduleOf(id).isEmpty()) {
				return done(LockProblem.TASK_NOT_STARTED.because(
						"No running instance reports this task. Only @WithLock tasks can be run on request, and not ShedLock's tasks."));
			}
			String run = UUID.randomUUID().toString();
			AuditRecord record = createRecord(AuditRecord.Change.TASK_RUN, task, run, actor);
			var answer = this.requests.open(task, run, actor.name(), toOp(record));
			if (answer == null) {
				return done(LockProblem.TASK_ALREADY_REQUESTED
					.because("Another request for this task is waiting for an instance."));
			}
			this.locks.audited(record);
			return answer.thenApply((accepted) -> accepted.isPresent()
					? new LockApiResponse.Success(202, accepted.get()) : notAccepted(id));
		});
	}

	private LockApiResponse notAccepted(String id) {
		if (this.reports.entriesOf(id).isEmpty()) {
			return LockProblem.TASK_NOT_STARTED.because("No running instance reports this task.");
		}
		return LockProblem.TASK_NOT_STARTED
			.because("No instance accepted the request within %d seconds. Their scheduler threads may be busy."
				.formatted(RunRequests.PATIENCE.toSeconds()));
	}

	/**
	 * Pauses a task.
	 * @throws InvalidLockRequestException if the actor gives no reason
	 */
	public CompletableFuture<LockApiResponse> pause(String id, Actor actor) {
		String reason = Fields.text(Fields.required("reason", actor.reason()));
		return withTask(id, actor, (task) -> {
			AuditRecord record = createRecord(AuditRecord.Change.TASK_PAUSE, task, null, actor);
			this.pauses.pause(task, new Task.Pause(actor.name(), reason, record.at()), toOp(record));
			this.locks.audited(record);
			return done(new LockApiResponse.Success(200, this.views.find(id).orElse(task)));
		});
	}

	/** Ends the pause of a task, if it has one. */
	public CompletableFuture<LockApiResponse> resume(String id, Actor actor) {
		return withTask(id, actor, (task) -> {
			AuditRecord record = createRecord(AuditRecord.Change.TASK_RESUME, task, null, actor);
			if (this.pauses.resume(task, record.at(), toOp(record))) {
				this.locks.audited(record);
			}
			// The pause may have been all that was left of the task.
			Task resumed = this.views.find(id)
				.orElseGet(() -> new Task(id, task.name(), task.application(), null, null, null, null, null, false,
						false, null, null, List.of()));
			return done(new LockApiResponse.Success(200, resumed));
		});
	}

	/**
	 * Ends the leases of a task's running runs.
	 * @param run the id of the only run to stop, or {@code null} for all
	 */
	public CompletableFuture<LockApiResponse> stop(String id, @Nullable String run, Actor actor) {
		return withTask(id, actor, (task) -> {
			Set<String> ended = this.store.runsOf(id).keySet();
			List<Run> stopped = new ArrayList<>();
			long freeWithinMs = 0;
			for (LeasedRun leased : this.views.leasedRunsOf(id)) {
				Run running = leased.stored().run();
				boolean isWanted = run == null || run.equalsIgnoreCase(running.id());
				if (isWanted && leased.holds() && !ended.contains(running.id()) && endLease(task, leased, actor)) {
					stopped.add(running);
					freeWithinMs = Math.max(freeWithinMs, leased.isRenewed() ? leased.lease().ttl().toMillis() : 0);
				}
			}
			if (stopped.isEmpty()) {
				return done(LockProblem.TASK_NOT_RUNNING.because(
						(run != null) ? "This run does not hold the task's lock." : "No run holds the task's lock."));
			}
			return done(new LockApiResponse.Success(200, new Stopped(stopped, freeWithinMs)));
		});
	}

	/**
	 * A revocation lets the holder learn of the loss before the next run starts.
	 * ShedLock's lease is not renewed, so a revocation would leave it until
	 * lockAtMostFor.
	 */
	private boolean endLease(Task task, LeasedRun leased, Actor actor) {
		RunLease lease = leased.lease();
		String reason = Objects.requireNonNullElse(Fields.optionalText(actor.reason()), "the task was stopped");
		CompletableFuture<EndResult> end = leased.isRenewed()
				? this.locks.revoke(lease.lock(), lease.id(), reason, actor.principal())
				: this.locks.force(lease.lock(), lease.id(), reason, actor.principal());
		if (this.state.await(end) != EndResult.DONE) {
			return false;
		}
		AuditRecord record = createRecord(AuditRecord.Change.TASK_STOP, task, leased.stored().run().id(), actor);
		this.state.commit((_, _) -> List.of(toOp(record)));
		this.locks.audited(record);
		return true;
	}

	/**
	 * Deletes the stored runs of a task. The next run lists the task again. A pause
	 * stays, because forgetting must not start a task.
	 * @param lastRun the id that the newest run must have, or {@code null} for any
	 */
	public CompletableFuture<LockApiResponse> forget(String id, @Nullable String lastRun, Actor actor) {
		return withTask(id, actor, (task) -> {
			AuditRecord record = createRecord(AuditRecord.Change.TASK_FORGET, task, null, actor);
			if (!this.store.deleteIf(id, (stored) -> lastRun == null || isNewest(lastRun, id, stored),
					List.of(toOp(record)))) {
				return done(LockProblem.TASK_HAS_RUN.because("lastRun is not the newest run."));
			}
			this.locks.audited(record);
			this.reports.forget(id);
			return done(new LockApiResponse.Success(204, ""));
		});
	}

	private boolean isNewest(String run, String task, Map<String, StoredRun> stored) {
		return TaskViews.history(stored, this.views.leasedRunsOf(task))
			.newest()
			.filter((newest) -> run.equalsIgnoreCase(newest.run().id()))
			.isPresent();
	}

	private CompletableFuture<LockApiResponse> withTask(String id, Actor actor,
			Function<Task, CompletableFuture<LockApiResponse>> action) {
		return CompletableFuture.completedFuture(id).thenComposeAsync((_) -> {
			this.store.sync();
			this.state.sync();
			Optional<Task> task = this.views.find(id);
			task.ifPresent(actor.authorize());
			return task.isPresent() ? action.apply(task.get()) : done(UNKNOWN);
		}, this.thread);
	}

	private static CompletableFuture<LockApiResponse> done(LockApiResponse answer) {
		return CompletableFuture.completedFuture(answer);
	}

	private Op toOp(AuditRecord record) {
		return this.locks.toAuditChange(record).op();
	}

	private AuditRecord createRecord(AuditRecord.Change change, Task task, @Nullable String run, Actor actor) {
		return new AuditRecord("0", this.clock.instant().truncatedTo(ChronoUnit.MILLIS), change, task.name(), null,
				null, null, null, Fields.optionalText(actor.reason()), null, actor.principal(), null, task.id(),
				task.application(), run);
	}

	/**
	 * Who acts on a task, and why.
	 *
	 * @param principal the principal, or {@code null} if the service has no credentials
	 * @param reason the reason, if one was given
	 * @param authorize throws if the actor may not act on a task
	 */
	public record Actor(@Nullable String principal, @Nullable String reason, Consumer<Task> authorize) {

		private String name() {
			return Objects.requireNonNullElse(this.principal, "anonymous");
		}

	}

	/** The answer to a stop. */
	@Schema(name = "StoppedTask", description = "The runs whose leases were ended. Their methods are not interrupted.")
	public record Stopped(@Schema(description = "The runs, as they were before") List<Run> stopped,
			@Schema(description = "The time after which the lock is free at the latest") long freeWithinMs) {
	}

}
