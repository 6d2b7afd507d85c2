package io.roster.locks.spring.persistence;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;

import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * The entities and collections of one session that have been read, inserted or compared
 * since the newest lock that is still held was granted. A lock is held until its call has
 * ended, and then until the session's transaction completes.
 */
final class CurrentEntities {

	private final SessionImplementor session;

	/** The calls whose locks are held, newest first. */
	private final Deque<Call> calls = new ArrayDeque<>();

	/**
	 * The entities that were current when a call of the open transaction changed them.
	 * The lock of that call still protects them, whichever locks follow.
	 */
	private final Set<Object> changedUnderLock = identitySet();

	CurrentEntities(SessionImplementor session) {
		this.session = session;
	}

	private static Set<Object> identitySet() {
		return Collections.newSetFromMap(new IdentityHashMap<>());
	}

	boolean isLockHeld() {
		return !this.calls.isEmpty();
	}

	/** Returns the name of the method that has taken the newest lock. */
	String method() {
		return this.calls.element().method;
	}

	boolean contains(Object entityOrCollection) {
		return this.calls.element().current.contains(entityOrCollection)
				|| this.changedUnderLock.contains(entityOrCollection);
	}

	void add(Object entityOrCollection) {
		Set<Object> current = this.calls.element().current;
		current.add(entityOrCollection);
		forgetDetached(current);
	}

	void beginCall(String method) {
		removeEndedCalls();
		this.calls.push(new Call(method));
	}

	/** Ends the innermost call that is still running. */
	void endCall() {
		this.calls.stream().filter((call) -> !call.hasEnded).findFirst().orElseThrow().hasEnded = true;
		if (!this.session.isOpen() || !this.session.isTransactionInProgress()) {
			endTransaction();
		}
	}

	/** Keeps the entities that the call has changed current for the later calls. */
	void keepChangedEntities() {
		if (!isLockHeld() || !this.calls.element().hasEnded) {
			return;
		}
		for (Object instance : this.calls.element().current.toArray()) {
			ManagedEntity entity = ManagedEntity.of(this.session, instance);
			if (entity != null && entity.hasChangedColumn()) {
				this.changedUnderLock.add(instance);
			}
		}
		forgetDetached(this.changedUnderLock);
	}

	void endTransaction() {
		removeEndedCalls();
		this.changedUnderLock.clear();
	}

	/** What is newer than an inner lock is also newer than the enclosing lock. */
	private void removeEndedCalls() {
		while (isLockHeld() && this.calls.element().hasEnded) {
			Call ended = this.calls.pop();
			if (isLockHeld()) {
				this.calls.element().current.addAll(ended.current);
			}
		}
	}

	/** Frees the entities of a batch job that clears its session periodically. */
	private void forgetDetached(Set<Object> values) {
		PersistenceContext context = this.session.getPersistenceContextInternal();
		if (values.size() > 2 * (context.getNumberOfManagedEntities() + context.getCollectionEntriesSize()) + 1) {
			values.removeIf((value) -> !isManaged(context, value));
		}
	}

	private static boolean isManaged(PersistenceContext context, Object value) {
		if (value instanceof PersistentCollection<?> collection) {
			return context.getCollectionEntry(collection) != null;
		}
		return context.isEntryFor(value);
	}

	private static final class Call {

		private final String method;

		private final Set<Object> current = identitySet();

		private boolean hasEnded;

		private Call(String method) {
			this.method = method;
		}

	}

}
