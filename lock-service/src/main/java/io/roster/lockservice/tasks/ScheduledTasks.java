package io.roster.lockservice.tasks;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.roster.coordination.Coordination;
import io.roster.coordination.thread.TaskThread;
import io.roster.http.limit.Limit;
import io.roster.http.limit.LimitSource;
import io.roster.http.limit.LimitUsage;
import io.roster.locks.AcquireRequest;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockEvent;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.RunLease;
import io.roster.locks.replica.ZooKeeperLocks;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled tasks of all applications: their runs, their pauses, and what running
 * instances report about them. Reads ask ZooKeeper nothing, and show the last known state
 * during an outage. They throw a {@link LocksUnavailableException} until this replica has
 * been in sync once. Thread-safe.
 */
@Slf4j
public final class ScheduledTasks implements LimitSource, AutoCloseable {

	/** Not below the runs, where the last release deletes what it does not know. */
	static final String STATE_ROOT = "/roster/task-state";

	private static final Duration CLEANING_PAUSE = Duration.ofMinutes(1);

	private static final Duration PUBLISHING_PAUSE = Duration.ofSeconds(5);

	private static final Limit TASKS = new Limit("tasks", "places for scheduled tasks", "roster.locks.max-tasks");

	private final int maxTasks;

	private final Clock clock;

	private final Instant started;

	private final RunStore store;

	private final RunWriter writer;

	private final ZnodeTree state;

	private final Pauses pauses;

	private final ReceivedReports received;

	private final PublishedReports published;

	private final RunRequests requests;

	private final TaskViews views;

	private final TaskActions actions;

	private final TaskThread thread = new TaskThread("roster-task-state");

	private final AtomicBoolean isPublishingQueued = new AtomicBoolean();

	private final AtomicBoolean isPublishingFailing = new AtomicBoolean();

	/**
	 * Starts to follow the stored tasks, and to record the runs whose leases this replica
	 * ends. Does not wait for a connection.
	 * @param coordination the connection, which stays open when this object is closed
	 * @param locks the locks, which stay open too
	 * @param maxTasks the maximum number of tasks with stored runs, and of reported tasks
	 * @param clock the clock for all times of tasks
	 */
	public ScheduledTasks(Coordination coordination, ZooKeeperLocks locks, int maxTasks, Clock clock) {
		this.maxTasks = maxTasks;
		this.clock = clock;
		this.started = clock.instant();
		this.store = new RunStore(coordination, maxTasks);
		this.writer = new RunWriter(this.store);
		this.state = new ZnodeTree(coordination, STATE_ROOT,
				List.of(Pauses.FOLDER, PublishedReports.FOLDER, RunRequests.FOLDER));
		this.pauses = new Pauses(this.state);
		this.received = new ReceivedReports(maxTasks);
		this.published = new PublishedReports(this.state, maxTasks);
		this.requests = new RunRequests(this.state, this.thread, clock);
		this.views = new TaskViews(locks, this.store, this.state, this.pauses, this.published, clock);
		this.actions = new TaskActions(locks, this.store, this.state, this.pauses, this.published, this.requests,
				this.views, this.thread, clock);
		this.writer.repeat(this::deleteExpired, CLEANING_PAUSE);
		this.thread.repeat(this::publish, PUBLISHING_PAUSE);
		this.thread.repeat(this.requests::expire, Duration.ofSeconds(1));
		locks.addListener(this::recordLoss);
	}

	private void recordLoss(LockEvent event) {
		if (event instanceof LockEvent.Ended ended && ended.interruptedRun() != null) {
			Announcement.lost(ended.interruptedRun(), ended.cause() == LockEvent.Cause.FORCED, this.clock.instant())
				.ifPresent(this.writer::writeLoss);
		}
	}

	/**
	 * Stores runs that have ended. A repeated report changes nothing.
	 * @param reports at most 100 reports
	 * @return a future with the ids of the tasks for which there was no room. The runs of
	 * all other tasks are stored
	 * @throws InvalidLockRequestException if a report is invalid. Nothing is stored then
	 */
	public CompletableFuture<List<String>> report(@Nullable List<@Nullable RunReport> reports) {
		return this.writer.write(Fields.<RunReport, StoredRun>list("runs", reports,
				(report) -> report.check().notAfter(this.clock.instant())));
	}

	/**
	 * Notes which tasks an instance has. Does not block.
	 * @param poll the instance and its tasks
	 * @return the open requests to run these tasks
	 * @throws InvalidLockRequestException if a field is invalid. Nothing is noted then
	 */
	public List<RunRequests.Offer> poll(TaskPoll poll) {
		String instance = Fields.uuid("instance", poll.instance());
		List<TaskReport> reports = poll.check();
		boolean hasNews = false;
		for (TaskReport report : reports) {
			hasNews |= this.received.add(instance, report, this.clock.instant());
		}
		if (hasNews && this.isPublishingQueued.compareAndSet(false, true)) {
			this.thread.execute(this::publish);
		}
		return this.requests.offersFor(reports);
	}

	/**
	 * Judges the tasks that are reported to this replica, and tells the others. Blocks.
	 */
	synchronized void publish() {
		this.isPublishingQueued.set(false);
		Instant now = this.clock.instant();
		try {
			Map<String, List<TaskReport>> reports = this.received.current(now);
			Map<String, List<LeasedRun>> leased = reports.isEmpty() ? Map.of() : this.views.leasedByTask();
			this.published.publish(reports, (report, schedule) -> {
				String id = report.task();
				TaskHistory history = TaskViews.history(this.store.runsOf(id), leased.getOrDefault(id, List.of()));
				return Optional
					.ofNullable(new MissedRule(report, history, schedule.since(), this.pauses.find(id).orElse(null))
						.judge(now));
			}, now);
			this.isPublishingFailing.set(false);
		}
		catch (LocksUnavailableException ex) {
			log.debug("The reports of tasks are published in the next round: {}", ex.getMessage());
		}
		catch (IllegalStateException ex) {
			if (!this.isPublishingFailing.getAndSet(true)) {
				log.warn("Missed runs of tasks cannot be reported: {}", ex.getMessage());
			}
		}
	}

	/**
	 * Returns the pause that forbids a lease. Costs one lookup in the metadata of an
	 * ordinary lease.
	 * @param request the request for the lease
	 * @return the pause, if the lease announces a scheduled run of a paused task
	 */
	public Optional<Task.Pause> pauseFor(AcquireRequest request) {
		String announcement = request.metadata().get(RunLease.METADATA_KEY);
		return (announcement != null && request.fencingToken() == null) ? this.pauses.forbidding(announcement)
				: Optional.empty();
	}

	/**
	 * Lists tasks with their runs, including those that have no run yet.
	 * @param name the name or id of the tasks, or {@code null} for all
	 * @return the tasks, ordered by application and name
	 */
	public List<Task> list(@Nullable String name) {
		return this.views.list(name);
	}

	/**
	 * Returns one task with its runs.
	 * @param id the id of the task
	 * @return the task, or empty if it has no run, no pause and no report
	 */
	public Optional<Task> find(String id) {
		return this.views.find(id);
	}

	/** Returns the actions of operators. */
	public TaskActions actions() {
		return this.actions;
	}

	/** Returns the requests for runs. */
	public RunRequests requests() {
		return this.requests;
	}

	/** Returns a value that changes with {@link #withResults()}. */
	List<Long> storedRevision() {
		return List.of(this.store.revision(), this.state.snapshot().revision());
	}

	List<Task> withResults() {
		return this.views.withResults();
	}

	/** Blocks. Each replica does this, and a race between two is harmless. */
	void deleteExpired() {
		Instant now = this.clock.instant();
		try {
			Set<String> leased = this.views.leasedByTask().keySet();
			for (String id : this.store.taskIds()) {
				if (!leased.contains(id)) {
					this.store.deleteIf(id, (stored) -> new TaskHistory(stored.values()).isExpired(now), List.of());
				}
			}
			// After a restart, the instances need some time to report their tasks again.
			if (now.isAfter(this.started.plus(ReceivedReports.SILENCE))) {
				this.published.deleteUnused((id) -> this.store.nameOf(id).isPresent());
				this.pauses.deleteEnded((id) -> this.published.scheduleOf(id).isPresent());
			}
		}
		catch (LocksUnavailableException ex) {
			log.debug("Old tasks are deleted in the next round: {}", ex.getMessage());
		}
	}

	@Override
	public List<LimitUsage> limitUsage() {
		int used = Math.max(this.store.idsOfTasksWithResults().size(), this.published.taskIds().size());
		return List.of(TASKS.usage(null, null, used, this.maxTasks));
	}

	@Override
	public void close() {
		this.thread.close();
		this.writer.close();
		this.state.close();
		this.store.close();
	}

}
