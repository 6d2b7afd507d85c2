/**
 * The steps of an application's configuration, their undo, and rollbacks. Begin with
 * {@code ApplicationHistory}, which groups the history records into steps.
 * <p>
 * {@code PropertyHistory} reconstructs earlier values from the records. {@code Undo} and
 * {@code Rollback} turn them into the edits of a new step.
 */
@NullMarked
package io.roster.registry.config.history;

import org.jspecify.annotations.NullMarked;
