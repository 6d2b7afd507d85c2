package io.roster.locks.spring.withlock;

import java.util.Collection;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.TaskRun;
import io.roster.locks.spring.withlock.task.Occurrence;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records a {@link LockedCall} as a run of its task. Does nothing unless the scheduler
 * has made the call, and the method has begun. This class is thread-safe.
 */
final class RunRecorder {

	private final @Nullable Occurrence occurrence;

	private @Nullable TaskRun run;

	/** A cancellation can end a call just before its method would begin. */
	private boolean hasEnded;

	RunRecorder(@Nullable Occurrence occurrence) {
		this.occurrence = occurrence;
	}

	AcquireOptions announce(AcquireOptions options) {
		return (this.occurrence != null) ? this.occurrence.upcomingRun().announce(options) : options;
	}

	/** Only the first call counts, because a reactive method proceeds twice. */
	synchronized void begin(String owner, Collection<CallQueue> locks) {
		if (this.occurrence != null && this.run == null && !this.hasEnded) {
			this.run = this.occurrence.takeRun();
			this.run.begin(owner, locks.stream().map((queue) -> queue.countedLock.lock).distinct().toList());
		}
	}

	/** Ends the run of a method that has returned on the current thread. */
	synchronized void returned(@Nullable Object result) {
		if (this.run == null) {
			return;
		}
		Throwable failure = (result instanceof Future<?> future) ? failureOf(future) : null;
		if (failure == null && TransactionHolds.isInTransaction()) {
			EnclosingTransaction.decideResultOf(this.run);
		}
		else {
			end(failure);
		}
	}

	private static @Nullable Throwable failureOf(Future<?> future) {
		return switch (future.state()) {
			case FAILED -> future.exceptionNow();
			case CANCELLED -> new CancellationException();
			case RUNNING, SUCCESS -> null;
		};
	}

	synchronized void end(@Nullable Throwable failure) {
		this.hasEnded = true;
		if (this.run == null) {
			return;
		}
		if (failure == null) {
			this.run.succeeded();
		}
		else if (failure instanceof CompletionException && failure.getCause() != null) {
			this.run.failed(failure.getCause().getClass());
		}
		else {
			this.run.failed(failure.getClass());
		}
	}

	/** A transaction whose advice runs outside of the lock, so its commit is to come. */
	private record EnclosingTransaction(TaskRun run) implements TransactionSynchronization {

		static void decideResultOf(TaskRun run) {
			TransactionSynchronizationManager.registerSynchronization(new EnclosingTransaction(run));
		}

		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED) {
				this.run.succeeded();
			}
			else {
				this.run.failed(null);
			}
		}

	}

}
