package io.roster.locks.spring.withlock;

import java.util.Collection;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;

import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.task.RunRecord;
import io.roster.locks.spring.withlock.task.BoundOccurrence;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records a {@link LockedCall} as a run of its task. Does nothing unless the scheduler
 * has made the call, and the method has begun. This class is thread-safe.
 */
final class RunRecorder {

	private final @Nullable BoundOccurrence occurrence;

	private @Nullable RunRecord run;

	/** A cancellation can end a call just before its method would begin. */
	private boolean hasEnded;

	private boolean isRolledBack;

	RunRecorder(@Nullable BoundOccurrence occurrence) {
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

	boolean isRecording() {
		return this.occurrence != null;
	}

	/** Follows the current transaction, which may roll back without an exception. */
	void watchTransaction() {
		if (isRecording() && TransactionHolds.isInTransaction()) {
			MethodTransaction.reportTo(this);
		}
	}

	synchronized void markRolledBack() {
		this.isRolledBack = true;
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
		if (failure == null && this.isRolledBack) {
			this.run.rolledBack();
		}
		else if (failure == null) {
			this.run.succeeded();
		}
		else if (failure instanceof CompletionException && failure.getCause() != null) {
			this.run.failed(failure.getCause().getClass());
		}
		else {
			this.run.failed(failure.getClass());
		}
	}

	/** The transaction in which the method runs. */
	private record MethodTransaction(RunRecorder recorder) implements TransactionSynchronization {

		static void reportTo(RunRecorder recorder) {
			TransactionSynchronizationManager.registerSynchronization(new MethodTransaction(recorder));
		}

		@Override
		public void afterCompletion(int status) {
			if (status != STATUS_COMMITTED) {
				this.recorder.markRolledBack();
			}
		}

	}

	/** A transaction whose advice runs outside of the lock, so its commit is to come. */
	private record EnclosingTransaction(RunRecord run) implements TransactionSynchronization {

		static void decideResultOf(RunRecord run) {
			TransactionSynchronizationManager.registerSynchronization(new EnclosingTransaction(run));
		}

		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED) {
				this.run.succeeded();
			}
			else {
				this.run.rolledBack();
			}
		}

	}

}
