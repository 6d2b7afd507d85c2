/**
 * The command that shows the runs of scheduled tasks, and forgets a task. Begin with
 * {@code TasksCommand}.
 */
@NullMarked
package io.roster.command.tasks;

import org.jspecify.annotations.NullMarked;
