package io.roster.locks.spring.withlock.task;

import java.util.concurrent.atomic.AtomicReference;

import io.roster.locks.client.task.RunRequest;
import org.jspecify.annotations.Nullable;

/** A requested run, which only one occurrence in this instance may take. */
final class OfferedRun {

	final RunRequest request;

	private final AtomicReference<@Nullable Occurrence> taker = new AtomicReference<>();

	OfferedRun(RunRequest request) {
		this.request = request;
	}

	/** Returns whether the run belongs to an occurrence of the task with the given id. */
	boolean take(String taskId, Occurrence occurrence) {
		return this.request.task().equals(taskId)
				&& (this.taker.compareAndSet(null, occurrence) || occurrence.equals(this.taker.get()));
	}

}
