package io.roster.locks.client.task;

import java.util.UUID;

/**
 * An operator's request to run a task once.
 *
 * @param task the id of the task
 * @param run the id that the run must have
 * @param requestedBy who has asked for the run
 */
public record RunRequest(String task, UUID run, String requestedBy) {
}
