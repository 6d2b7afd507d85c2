package io.roster.locks.spring.withlock;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import reactor.core.publisher.Mono;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * A synchronization that retains locks until a reactive transaction completes, and
 * prevents the commit if any of them has been lost. The reactive counterpart of
 * {@link OpenTransaction}.
 */
final class ReactiveTransactionHolds implements TransactionSynchronization {

	private final Map<String, CallQueue> retainedLocks = new ConcurrentHashMap<>();

	/**
	 * Returns the locks that the subscriber's transaction retains, by name, or an empty
	 * map if there are none.
	 */
	static Mono<Map<String, CallQueue>> getRetainedLocks() {
		return findActiveTransaction().flatMap((transaction) -> Mono.justOrEmpty(findRegistered(transaction)))
			.map((synchronization) -> synchronization.retainedLocks)
			.defaultIfEmpty(Map.of());
	}

	/**
	 * Makes the subscriber's transaction retain the locks of the given call. Does nothing
	 * if there is no transaction.
	 */
	static Mono<Void> retainLocks(LockedCall call) {
		return findActiveTransaction().doOnNext((transaction) -> {
			ReactiveTransactionHolds synchronization = findRegistered(transaction)
				.orElseGet(ReactiveTransactionHolds::new);
			transaction.registerSynchronization(synchronization);
			call.setCheckedAtCommit(true);
			if (call.run.isRecording()) {
				transaction.registerSynchronization(new RollbackWatch(call.run));
			}
			for (Map.Entry<String, CountedLock> entry : call.getSortedLocks().entrySet()) {
				synchronization.retainedLocks.computeIfAbsent(entry.getKey(),
						(_) -> entry.getValue().retainForTransaction(call.ended));
			}
		}).then();
	}

	private static Mono<TransactionSynchronizationManager> findActiveTransaction() {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((transaction) -> transaction.isActualTransactionActive() && transaction.isSynchronizationActive());
	}

	private static Optional<ReactiveTransactionHolds> findRegistered(TransactionSynchronizationManager transaction) {
		for (TransactionSynchronization synchronization : transaction.getSynchronizations()) {
			if (synchronization instanceof ReactiveTransactionHolds registered) {
				return Optional.of(registered);
			}
		}
		return Optional.empty();
	}

	/**
	 * Returns a {@link Mono} that fails, and so prevents the commit, if a retained lock
	 * has been lost.
	 */
	@Override
	public Mono<Void> beforeCommit(boolean readOnly) {
		return Mono.fromRunnable(() -> {
			for (CallQueue queue : this.retainedLocks.values()) {
				queue.countedLock.requireHeld("the transaction does not commit");
			}
		});
	}

	/**
	 * Returns a {@link Mono} that releases the transaction's references to its locks,
	 * whatever the outcome. Cancelling the subscription does not stop the release.
	 */
	@Override
	public Mono<Void> afterCompletion(int status) {
		return Mono.fromFuture(() -> CountedLock.releaseAll(this.retainedLocks.values()), true);
	}

	/** Tells the run of a task about a rollback, which need not come with an error. */
	private record RollbackWatch(RunRecorder run) implements TransactionSynchronization {

		@Override
		public Mono<Void> afterCompletion(int status) {
			return (status == STATUS_COMMITTED) ? Mono.empty() : Mono.fromRunnable(this.run::markRolledBack);
		}

	}

}
