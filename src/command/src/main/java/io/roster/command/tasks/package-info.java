/**
 * The command that shows the runs of scheduled tasks, and runs, pauses, resumes, stops or
 * forgets a task. Begin with {@code TasksCommand}.
 */
@NullMarked
package io.roster.command.tasks;

import org.jspecify.annotations.NullMarked;
