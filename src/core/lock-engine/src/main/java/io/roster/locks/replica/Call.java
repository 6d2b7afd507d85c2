package io.roster.locks.replica;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * A call about no single lease that waits for its answer. Confined to the serial
 * executor, but for the future.
 *
 * @param <T> the answer
 */
final class Call<T> {

	private final CompletableFuture<T> future = new CompletableFuture<>();

	private final SerialExecutor executor;

	private boolean ended;

	SerialExecutor.@Nullable Timer deadline;

	Call(SerialExecutor executor) {
		this.executor = executor;
	}

	CompletableFuture<T> future() {
		return this.future;
	}

	boolean isEnded() {
		return this.ended;
	}

	/** Answers it. The future completes after the task. */
	void end(T answer) {
		if (end()) {
			this.executor.afterUnlock(() -> this.future.complete(answer));
		}
	}

	void fail(Throwable failure) {
		if (end()) {
			this.executor.afterUnlock(() -> this.future.completeExceptionally(failure));
		}
	}

	private boolean end() {
		boolean isFirst = !this.ended;
		this.ended = true;
		if (this.deadline != null) {
			this.deadline.cancel();
		}
		return isFirst;
	}

}
