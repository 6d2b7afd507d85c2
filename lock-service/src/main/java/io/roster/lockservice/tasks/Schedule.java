package io.roster.lockservice.tasks;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The schedule that instances report for a task. It is stored, so that a restart of the
 * lock service does not begin the task's period again.
 *
 * @param text the instances' text for the schedule
 * @param since when this schedule became that of the task
 * @param firstDue the first due time after that, if the task has due times
 * @param firstDueBy one period later, because a fixed rate may run anywhere in its period
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Schedule(String text, Instant since, @Nullable Instant firstDue, @Nullable Instant firstDueBy) {

	Schedule {
		Objects.requireNonNull(text);
		Objects.requireNonNull(since);
	}

	static Schedule of(TaskReport report, Instant now) {
		Instant due = report.nextDue();
		Instant dueBy = (due != null && report.period() != null) ? due.plus(report.period()) : due;
		return new Schedule(report.schedule(), now.truncatedTo(ChronoUnit.MILLIS), due, dueBy);
	}

}
