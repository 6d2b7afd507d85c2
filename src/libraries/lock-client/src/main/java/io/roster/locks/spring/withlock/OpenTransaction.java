package io.roster.locks.spring.withlock;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** One transaction of this thread, with the locks that it keeps until its end. */
final class OpenTransaction implements TransactionSynchronization {

	/** The outermost comes first. Suspended transactions stay in the list. */
	private static final ThreadLocal<List<OpenTransaction>> OPEN = ThreadLocal.withInitial(ArrayList::new);

	private final Map<String, CallQueue> holds = new HashMap<>();

	/** The connections and sessions that this transaction has bound to the thread. */
	private final List<Object> resources = new ArrayList<>(TransactionSynchronizationManager.getResourceMap().values());

	/** The number of the last grant before the begin, or 0 if that is unknown. */
	private long lastGrant;

	private boolean writesOnSnapshot;

	/** A manager that is no bean reports no begin, so its transaction is added here. */
	static OpenTransaction current() {
		for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
			if (registered instanceof OpenTransaction open) {
				return open;
			}
		}
		OpenTransaction added = new OpenTransaction();
		added.resources.removeIf((bound) -> !(bound instanceof ResourceHolderSupport));
		OPEN.get().forEach((outer) -> added.resources.removeAll(outer.resources));
		TransactionSynchronizationManager.registerSynchronization(added);
		OPEN.get().add(added);
		return added;
	}

	void begin(boolean readOnly) {
		Integer isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
		this.writesOnSnapshot = !readOnly && isolation != null && isolation == Connection.TRANSACTION_REPEATABLE_READ;
		this.lastGrant = CountedLock.GRANTS.get();
	}

	static Map<String, CallQueue> keptLocks() {
		Map<String, CallQueue> kept = new HashMap<>();
		OPEN.get().forEach((open) -> open.holds.forEach(kept::putIfAbsent));
		return kept;
	}

	/**
	 * Gives the locks of a call to each transaction in which the call can write: the
	 * current one, and those of other managers around it.
	 */
	static void join(LockedCall call) {
		OpenTransaction current = TransactionHolds.isInTransaction() ? current() : null;
		Collection<Object> bound = TransactionSynchronizationManager.getResourceMap().values();
		boolean beganEarlier = false;
		for (OpenTransaction open : OPEN.get()) {
			if (open.equals(current) || !Collections.disjoint(open.resources, bound)) {
				beganEarlier |= call.holds().values().stream().anyMatch((hold) -> hold.grant > open.lastGrant);
				open.keep(call);
			}
		}
		if (current != null && call.method.isFenced()) {
			for (Map.Entry<String, CountedLock> hold : call.holds().entrySet()) {
				current.fence(hold.getKey(), hold.getValue(), call.method, beganEarlier);
			}
		}
	}

	private void keep(LockedCall call) {
		if (TransactionHolds.HAS_JDBC && !call.method.isFenced() && call.grant() > this.lastGrant) {
			UnfencedSnapshots.check(this.resources, this.writesOnSnapshot, call.method);
		}
		call.holds().forEach((name, hold) -> this.holds.computeIfAbsent(name, (key) -> call.keepForTransaction(hold)));
	}

	/** Each call checks: a rollback to a savepoint undoes the check before. */
	private void fence(String name, CountedLock hold, LockedMethod method, boolean beganEarlier) {
		if (!hold.fencedBy.computeIfAbsent(name, (key) -> this).equals(this)) {
			throw new IllegalStateException(("%s would wait for ever: another open transaction of its caller "
					+ "has checked the token of lock %s")
				.formatted(method, name));
		}
		JdbcFence.check(name, hold.lock.fencingToken(), beganEarlier);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		Stream.concat(this.holds.values().stream(), LockedCall.locksOfThisThread())
			.forEach((queue) -> queue.hold.requireHeld("the transaction does not commit"));
	}

	/** Listeners that run after the commit can neither write here, nor wait for a row. */
	@Override
	public void beforeCompletion() {
		this.resources.clear();
		this.holds.forEach((name, queue) -> queue.hold.fencedBy.remove(name, this));
	}

	@Override
	public void afterCompletion(int status) {
		OPEN.get().remove(this);
		CountedLock.releaseAll(this.holds.values()).join();
	}

}
