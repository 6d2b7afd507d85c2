package io.roster.coordination.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Utility methods that add a timeout to the future of a multi-step task and unwrap its
 * failure.
 */
public final class Tasks {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private Tasks() {
	}

	/**
	 * Returns a future like {@link #withCause} that times out after ten seconds. The task
	 * is not canceled, and may still take effect later.
	 * @param <T> the type of the result
	 * @param task the task
	 * @return a future that fails with a {@link java.util.concurrent.TimeoutException} if
	 * the task does not complete in time
	 */
	public static <T> CompletableFuture<T> withTimeout(CompletableFuture<T> task) {
		return Timeouts.failAfter(TIMEOUT, withCause(task));
	}

	/**
	 * Returns a future that completes like the given task, but fails with the original
	 * exception instead of a wrapping {@link CompletionException}.
	 * @param <T> the type of the result
	 * @param task the task
	 * @return a future for the task's result or its unwrapped failure
	 */
	public static <T> CompletableFuture<T> withCause(CompletableFuture<T> task) {
		CompletableFuture<T> unwrapped = new CompletableFuture<>();
		var _ = task.whenComplete((result, failure) -> {
			if (failure == null) {
				unwrapped.complete(result);
			}
			else if (failure instanceof CompletionException && failure.getCause() != null) {
				unwrapped.completeExceptionally(failure.getCause());
			}
			else {
				unwrapped.completeExceptionally(failure);
			}
		});
		return unwrapped;
	}

}
