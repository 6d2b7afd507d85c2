package io.roster.locks.spring.withlock;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import reactor.core.publisher.Mono;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/** The locks of one reactive transaction, as {@link TransactionHolds} has them. */
final class ReactiveTransactionHolds implements TransactionSynchronization {

	private final Map<String, CallQueue> holds = new ConcurrentHashMap<>();

	/** The locks that the subscriber's transaction keeps, by their names. */
	static Mono<Map<String, CallQueue>> find() {
		return transaction().flatMap((transaction) -> Mono.justOrEmpty(of(transaction)))
			.map((kept) -> kept.holds)
			.defaultIfEmpty(Map.of());
	}

	/** Keeps the locks of a call, if the subscriber has a transaction. */
	static Mono<Void> add(LockedCall call) {
		return transaction().doOnNext((transaction) -> {
			ReactiveTransactionHolds kept = of(transaction).orElseGet(ReactiveTransactionHolds::new);
			transaction.registerSynchronization(kept);
			call.holds()
				.forEach((name, hold) -> kept.holds.computeIfAbsent(name, (key) -> call.keepForTransaction(hold)));
		}).then();
	}

	private static Mono<TransactionSynchronizationManager> transaction() {
		return TransactionSynchronizationManager.forCurrentTransaction()
			.onErrorComplete(NoTransactionException.class)
			.filter((transaction) -> transaction.isActualTransactionActive() && transaction.isSynchronizationActive());
	}

	private static Optional<ReactiveTransactionHolds> of(TransactionSynchronizationManager transaction) {
		return transaction.getSynchronizations()
			.stream()
			.filter(ReactiveTransactionHolds.class::isInstance)
			.map(ReactiveTransactionHolds.class::cast)
			.findFirst();
	}

	@Override
	public Mono<Void> beforeCommit(boolean readOnly) {
		return Mono.fromRunnable(() -> this.holds.values()
			.forEach((queue) -> queue.hold.requireHeld("the transaction does not commit")));
	}

	@Override
	public Mono<Void> afterCompletion(int status) {
		return Mono.fromFuture(() -> CountedLock.releaseAll(this.holds.values()), true);
	}

}
