/**
 * The runs of scheduled tasks. Begin with {@code ScheduledTasks}.
 * <p>
 * The start of a run costs no write: the run's lease carries an {@code Announcement}. The
 * client sends a {@code RunReport} at the end, and {@code RunStore} writes one znode for
 * it. {@code TaskHistory} derives all else from the runs of a task, so there is no
 * summary on which replicas must agree.
 * <p>
 * An instance sends a {@code TaskPoll} to one replica, which applies the
 * {@code MissedRule} and shares the outcome through {@code PublishedReports}.
 * {@code TaskActions} has what operators do with a task.
 */
@NullMarked
package io.roster.lockservice.tasks;

import org.jspecify.annotations.NullMarked;
