package io.roster.coordination.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Prepares the future of a task with several requests for its caller. */
public final class Tasks {

	private static final Duration BOUND = Duration.ofSeconds(10);

	private Tasks() {
	}

	/**
	 * Ends a task within ten seconds.
	 * @param <T> the type of the result
	 * @param task the task
	 * @return the task as {@link #withCause} shows it. Where there is no answer, it fails
	 * with a {@link java.util.concurrent.TimeoutException}, and may be carried out later
	 */
	public static <T> CompletableFuture<T> bounded(CompletableFuture<T> task) {
		return withCause(task).orTimeout(BOUND.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Shows why a task has failed: with the exception that a step has thrown, and not
	 * with a {@link CompletionException} around it.
	 * @param <T> the type of the result
	 * @param task the task
	 * @return the same result, or the cause of the failure
	 */
	public static <T> CompletableFuture<T> withCause(CompletableFuture<T> task) {
		CompletableFuture<T> shown = new CompletableFuture<>();
		CompletableFuture<T> unused = task.whenComplete((result, failure) -> {
			if (failure == null) {
				shown.complete(result);
			}
			else {
				shown.completeExceptionally((failure instanceof CompletionException && failure.getCause() != null)
						? failure.getCause() : failure);
			}
		});
		return shown;
	}

}
