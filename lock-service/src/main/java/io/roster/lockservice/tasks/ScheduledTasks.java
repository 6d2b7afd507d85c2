package io.roster.lockservice.tasks;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import io.roster.coordination.Coordination;
import io.roster.http.limit.Limit;
import io.roster.http.limit.LimitSource;
import io.roster.http.limit.LimitUsage;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockEvent;
import io.roster.locks.LockSummary;
import io.roster.locks.LocksUnavailableException;
import io.roster.locks.replica.ZooKeeperLocks;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled tasks of all applications: their stored runs, together with the runs
 * whose leases are held now. Reads ask ZooKeeper nothing, and show the last known state
 * during an outage. They throw a {@link LocksUnavailableException} until this replica has
 * been in sync once. Thread-safe.
 */
@Slf4j
public final class ScheduledTasks implements LimitSource, AutoCloseable {

	private static final int MAX_REPORTS = 100;

	private static final Duration CLEANING_PAUSE = Duration.ofMinutes(1);

	private static final Limit TASKS = new Limit("tasks", "places for scheduled tasks", "roster.locks.max-tasks");

	private static final Comparator<Task> BY_APPLICATION_AND_NAME = Comparator
		.comparing(Task::application, Comparator.nullsLast(Comparator.naturalOrder()))
		.thenComparing(Task::name)
		.thenComparing(Task::id);

	private final ZooKeeperLocks locks;

	private final int maxTasks;

	private final Clock clock;

	private final RunStore store;

	private final RunWriter writer;

	/**
	 * Starts to follow the stored runs, and to record the runs whose leases this replica
	 * ends. Does not wait for a connection.
	 * @param coordination the connection, which stays open when this object is closed
	 * @param locks the locks, which stay open too
	 * @param maxTasks the maximum number of tasks with stored runs
	 * @param clock the clock for the start of a run, and for the retention
	 */
	public ScheduledTasks(Coordination coordination, ZooKeeperLocks locks, int maxTasks, Clock clock) {
		this.locks = locks;
		this.maxTasks = maxTasks;
		this.clock = clock;
		this.store = new RunStore(coordination, maxTasks);
		this.writer = new RunWriter(this.store);
		this.writer.repeat(this::deleteExpired, CLEANING_PAUSE);
		locks.addListener(this::recordLoss);
	}

	private void recordLoss(LockEvent event) {
		if (event instanceof LockEvent.Ended ended && ended.interruptedRun() != null) {
			Announcement.lost(ended.interruptedRun(), this.clock.instant()).ifPresent(this.writer::writeLoss);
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
		if (reports == null || reports.size() > MAX_REPORTS) {
			throw new InvalidLockRequestException("runs", "runs is a list of at most %d runs.".formatted(MAX_REPORTS));
		}
		List<TaskRun> runs = new ArrayList<>();
		for (RunReport report : reports) {
			String position = "runs[" + runs.size() + "]";
			if (report == null) {
				throw new InvalidLockRequestException(position, "A run is an object, and not null.");
			}
			try {
				runs.add(report.check().notAfter(this.clock.instant()));
			}
			catch (InvalidLockRequestException ex) {
				throw new InvalidLockRequestException(position + "." + ex.field(), String.valueOf(ex.getMessage()));
			}
		}
		return this.writer.write(runs);
	}

	/**
	 * Lists all tasks with their runs.
	 * @return the tasks, ordered by application and name
	 */
	public List<Task> list() {
		Map<String, List<TaskRun>> running = runningByTask();
		Set<String> ids = new HashSet<>(running.keySet());
		ids.addAll(this.store.taskIds());
		return describe(ids, running);
	}

	/**
	 * Returns one task with its runs.
	 * @param id the id of the task
	 * @return the task, or empty if it has no run
	 */
	public Optional<Task> find(String id) {
		return describe(Set.of(id), runningByTask()).stream().findFirst();
	}

	private List<Task> describe(Set<String> ids, Map<String, List<TaskRun>> running) {
		this.store.requireLoaded();
		if (ids.isEmpty()) {
			return List.of();
		}
		Instant now = this.clock.instant();
		Map<String, List<LockSummary>> claims = this.locks.claimedTasks()
			.stream()
			.collect(Collectors.groupingBy(ScheduledTasks::nameInRuns));
		return ids.stream()
			.flatMap((id) -> history(this.store.runsOf(id), running.getOrDefault(id, List.of())).stream())
			.map((history) -> history.toTask(claims.getOrDefault(history.newest().name(), List.of()), now))
			.sorted(BY_APPLICATION_AND_NAME)
			.toList();
	}

	/**
	 * The claims of an application's own task have the name {@code <application>:<task>}.
	 */
	private static String nameInRuns(LockSummary claims) {
		String name = Objects.requireNonNull(claims.task()).name();
		return name.substring(name.lastIndexOf(':') + 1);
	}

	private Map<String, List<TaskRun>> runningByTask() {
		Instant now = this.clock.instant();
		return this.locks.runLeases()
			.stream()
			.flatMap((lease) -> Announcement.running(lease, now).stream())
			.collect(Collectors.groupingBy(TaskRun::task));
	}

	/** A run with a stored result has ended, even if its lease is still held. */
	private static Optional<TaskHistory> history(Map<String, TaskRun> stored, List<TaskRun> running) {
		Map<String, TaskRun> runs = new HashMap<>(stored);
		running.forEach((run) -> runs.putIfAbsent(run.run().id(), run));
		return runs.isEmpty() ? Optional.empty() : Optional.of(new TaskHistory(runs.values()));
	}

	long storedRevision() {
		return this.store.revision();
	}

	/** Returns the stored runs of each task with results, once they have been read. */
	List<TaskHistory> storedHistories() {
		return this.store.idsOfTasksWithResults()
			.stream()
			.flatMap((id) -> history(this.store.runsOf(id), List.of()).stream())
			.toList();
	}

	/**
	 * Deletes the stored runs of a task, and logs that. The next run lists the task
	 * again.
	 * @param id the id of the task
	 * @param lastRun the id that the newest run must have, or {@code null} for any
	 * @param reason the operator's reason, if any
	 * @param operator the principal of the operator, if known
	 * @return a future with the outcome
	 */
	public CompletableFuture<Forgetting> forget(String id, @Nullable String lastRun, @Nullable String reason,
			@Nullable String operator) {
		return this.writer.submit(() -> {
			this.store.sync();
			AtomicReference<Forgetting> outcome = new AtomicReference<>();
			this.store.deleteIf(id, (stored) -> {
				outcome.set(decide(history(stored, runningByTask().getOrDefault(id, List.of())), lastRun));
				return outcome.get() == Forgetting.DONE;
			});
			if (outcome.get() == Forgetting.DONE) {
				log.info("The task {} was forgotten by {}. Reason: {}", id,
						Objects.requireNonNullElse(RunReport.optionalText(operator), "an operator"),
						Objects.requireNonNullElse(RunReport.optionalText(reason), "none given"));
			}
			return Objects.requireNonNull(outcome.get());
		});
	}

	private static Forgetting decide(Optional<TaskHistory> history, @Nullable String lastRun) {
		if (history.isEmpty()) {
			return Forgetting.UNKNOWN_TASK;
		}
		boolean isAsSeen = lastRun == null || lastRun.equalsIgnoreCase(history.get().newest().run().id());
		return isAsSeen ? Forgetting.DONE : Forgetting.HAS_RUN_AGAIN;
	}

	/** Blocks. Each replica does this, and a race between two is harmless. */
	void deleteExpired() {
		Instant now = this.clock.instant();
		try {
			Set<String> running = runningByTask().keySet();
			for (String id : this.store.taskIds()) {
				if (!running.contains(id)) {
					this.store.deleteIf(id,
							(stored) -> stored.isEmpty() || new TaskHistory(stored.values()).isExpired(now));
				}
			}
		}
		catch (LocksUnavailableException ex) {
			log.debug("Old tasks are deleted in the next round: {}", ex.getMessage());
		}
	}

	@Override
	public List<LimitUsage> limitUsage() {
		return List.of(TASKS.usage(null, null, this.store.idsOfTasksWithResults().size(), this.maxTasks));
	}

	@Override
	public void close() {
		this.writer.close();
		this.store.close();
	}

	/** The outcome of a request to forget a task. */
	public enum Forgetting {

		DONE, UNKNOWN_TASK, HAS_RUN_AGAIN

	}

}
