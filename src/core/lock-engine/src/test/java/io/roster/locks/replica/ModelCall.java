package io.roster.locks.replica;

import java.util.concurrent.CompletableFuture;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import org.jspecify.annotations.Nullable;

/** An acquire that waits in the model. */
final class ModelCall {

	private final CompletableFuture<AcquireResult> future = new CompletableFuture<>();

	private final long arrival;

	private final AcquireRequest request;

	SerialExecutor.@Nullable Timer waitEnd;

	ModelCall(long arrival, AcquireRequest request) {
		this.arrival = arrival;
		this.request = request;
	}

	CompletableFuture<AcquireResult> future() {
		return this.future;
	}

	long arrival() {
		return this.arrival;
	}

	AcquireRequest request() {
		return this.request;
	}

	boolean isWaitOver() {
		return this.request.maxWait().isZero();
	}

	void end() {
		if (this.waitEnd != null) {
			this.waitEnd.cancel();
		}
	}

	void end(SerialExecutor executor, AcquireResult result) {
		end();
		executor.afterUnlock(() -> this.future.complete(result));
	}

}
