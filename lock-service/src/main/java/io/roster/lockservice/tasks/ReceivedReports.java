package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import lombok.RequiredArgsConstructor;

/**
 * The reports that instances have recently sent to this replica, in memory. One report
 * stands for all instances with the same task and schedule. Thread-safe.
 */
@RequiredArgsConstructor
final class ReceivedReports {

	/** An instance polls every ten seconds, so this allows two polls to fail. */
	static final Duration SILENCE = Duration.ofSeconds(35);

	/** Another instance takes over well before the report of a stopped one is dropped. */
	private static final Duration TAKE_OVER_AFTER = Duration.ofSeconds(15);

	private static final int MAX_SCHEDULES_PER_TASK = 4;

	private final int maxTasks;

	private final Map<String, Map<String, Received>> byTaskAndSchedule = new HashMap<>();

	/**
	 * Keeps a report, unless there is no room for it.
	 * @return whether its task or its schedule is new
	 */
	synchronized boolean add(String instance, TaskReport report, Instant now) {
		if (this.byTaskAndSchedule.size() >= this.maxTasks && !this.byTaskAndSchedule.containsKey(report.task())) {
			return false;
		}
		Map<String, Received> bySchedule = this.byTaskAndSchedule.computeIfAbsent(report.task(),
				(_) -> new LinkedHashMap<>());
		Received known = bySchedule.get(report.schedule());
		Received received = new Received(instance, report, now);
		boolean isNew = known == null && bySchedule.size() < MAX_SCHEDULES_PER_TASK;
		if (isNew || (known != null && received.replaces(known))) {
			bySchedule.put(report.schedule(), received);
		}
		return isNew;
	}

	/** Drops the old reports, and returns the others by task. */
	synchronized Map<String, List<TaskReport>> current(Instant now) {
		Map<String, List<TaskReport>> current = new HashMap<>();
		this.byTaskAndSchedule.forEach((task, bySchedule) -> {
			bySchedule.values().removeIf((received) -> received.at().plus(SILENCE).isBefore(now));
			if (!bySchedule.isEmpty()) {
				current.put(task, bySchedule.values().stream().map(Received::report).toList());
			}
		});
		this.byTaskAndSchedule.keySet().retainAll(current.keySet());
		return current;
	}

	private record Received(String instance, TaskReport report, Instant at) {

		/**
		 * An instance that has just started knows no missed due time, and must not hide
		 * one.
		 */
		boolean replaces(Received known) {
			boolean knowsAsMuch = this.report.missedDue() != null || known.report.missedDue() == null;
			return knowsAsMuch || this.instance.equals(known.instance)
					|| known.at.plus(TAKE_OVER_AFTER).isBefore(this.at);
		}

	}

}
