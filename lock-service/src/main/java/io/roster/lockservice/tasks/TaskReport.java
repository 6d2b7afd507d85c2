package io.roster.lockservice.tasks;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * What one instance has said about one of its tasks, in a {@link TaskPoll} that has been
 * checked.
 */
record TaskReport(String task, String name, @Nullable String application, String schedule, @Nullable Instant missedDue,
		@Nullable Instant nextDue, @Nullable Duration period, @Nullable Duration delay, @Nullable Duration maxHold) {
}
