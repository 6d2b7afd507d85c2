package io.roster.locks.spring.withlock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps the locks of a call until the transaction has ended in which the call runs. This
 * advice is the innermost, so it finds the method's own transaction and the caller's
 * alike.
 */
final class TransactionHolds implements MethodInterceptor {

	static final boolean HAS_TRANSACTIONS = LockedMethod
		.isPresent("org.springframework.transaction.support.TransactionSynchronizationManager");

	/** The open transactions of a thread that keep locks, also suspended ones. */
	private static final ThreadLocal<List<Kept>> OPEN = ThreadLocal.withInitial(ArrayList::new);

	static boolean isInTransaction() {
		return HAS_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	/** Finds a lock that a transaction of this thread keeps. */
	static @Nullable CallQueue find(String name) {
		return HAS_TRANSACTIONS ? Kept.find(name) : null;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (LockedMethod.isReactive(invocation.getMethod())) {
			return ReactiveCalls.inTransaction((ProxyMethodInvocation) invocation);
		}
		LockedCall call = LockedCall.current();
		if (isInTransaction()) {
			Kept.ofThisTransaction().add(call);
		}
		else if (call.method.isFenced()) {
			throw new IllegalStateException(call.method
					+ " is fenced, and runs in no transaction. Add @Transactional to it or its caller; for a repository, to its caller");
		}
		return invocation.proceed();
	}

	/** The locks of one transaction. */
	private static final class Kept implements TransactionSynchronization {

		private final Map<String, CallQueue> holds = new HashMap<>();

		private boolean suspended;

		static Kept ofThisTransaction() {
			for (Kept open : OPEN.get()) {
				if (!open.suspended) {
					return open;
				}
			}
			Kept kept = new Kept();
			TransactionSynchronizationManager.registerSynchronization(kept);
			OPEN.get().add(kept);
			return kept;
		}

		static @Nullable CallQueue find(String name) {
			return OPEN.get()
				.stream()
				.flatMap((open) -> Stream.ofNullable(open.holds.get(name)))
				.findFirst()
				.orElse(null);
		}

		void add(LockedCall call) {
			call.holds().forEach((name, hold) -> {
				this.holds.computeIfAbsent(name, (key) -> call.keepForTransaction(hold));
				if (call.method.isFenced()) {
					fence(name, hold, call.method);
				}
			});
		}

		/** Each call checks: a rollback to a savepoint undoes the check before. */
		private void fence(String name, CountedLock hold, LockedMethod method) {
			if (!hold.fencedBy.computeIfAbsent(name, (key) -> this).equals(this)) {
				throw new IllegalStateException(("%s would wait for ever: another open transaction of its caller "
						+ "has checked the token of lock %s")
					.formatted(method, name));
			}
			JdbcFence.check(name, hold.lock.fencingToken());
		}

		@Override
		public void suspend() {
			this.suspended = true;
		}

		@Override
		public void resume() {
			this.suspended = false;
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.holds.values().forEach((queue) -> queue.hold.requireHeld("the transaction does not commit"));
		}

		@Override
		public void afterCompletion(int status) {
			OPEN.get().remove(this);
			this.holds.forEach((name, queue) -> queue.hold.fencedBy.remove(name, this));
			CountedLock.releaseAll(this.holds.values()).join();
		}

	}

}
