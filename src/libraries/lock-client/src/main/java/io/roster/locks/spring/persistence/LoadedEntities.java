package io.roster.locks.spring.persistence;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInvocation;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

import org.springframework.data.util.Streamable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Guards a locked call against outdated entities, which the thread's Hibernate sessions
 * loaded before the call. Each such entity is compared with the database when the call
 * first receives or loads it. The {@link FlushCheck} covers all other entities.
 */
public final class LoadedEntities {

	private static final ThreadLocal<@Nullable LoadedEntities> CURRENT = new ThreadLocal<>();

	private final Object method;

	private final IdentityHashMap<Object, SessionCheck> checksBySession = new IdentityHashMap<>();

	private final List<CurrentEntities> currentBySession = new ArrayList<>();

	private final boolean hasCallerTransaction;

	private LoadedEntities(Object method, boolean hasCallerTransaction) {
		this.method = method;
		this.hasCallerTransaction = hasCallerTransaction;
	}

	private void addSessionChecks() {
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			SessionImplementor session = findOpenSession(resource);
			if (session != null) {
				addChecks(session);
			}
		}
	}

	/**
	 * In the caller's transaction, a later call must know what this call has loaded, so
	 * even an empty session is followed.
	 */
	private void addChecks(SessionImplementor session) {
		boolean hasEntities = session.getStatistics().getEntityCount() > 0;
		if (!hasEntities && !this.hasCallerTransaction) {
			return;
		}
		HibernateListener.registerWith(session.getFactory());
		CurrentEntities current = FlushCheck.of(session).current();
		current.beginCall(this.method.toString());
		this.currentBySession.add(current);
		if (hasEntities) {
			this.checksBySession.put(session, new SessionCheck(session, this.method.toString(), current));
		}
	}

	private void endCall() {
		this.currentBySession.forEach(CurrentEntities::endCall);
		if (this.hasCallerTransaction) {
			this.currentBySession.forEach(CurrentEntities::keepChangedEntities);
		}
	}

	private static @Nullable SessionImplementor findOpenSession(Object resource) {
		if (!(resource instanceof EntityManagerHolder holder) || !holder.getEntityManager().isOpen()) {
			return null;
		}
		if (holder.getEntityManager().getDelegate() instanceof SessionImplementor session) {
			return session;
		}
		return null;
	}

	/**
	 * Invokes a locked method and checks the entities that it receives or loads, which
	 * may refresh them. Until the lock is released, a flush fails if it would write an
	 * outdated entity.
	 * @param invocation the invocation, whose locks are already held
	 * @param method an object that identifies the method, and whose string form is used
	 * in messages
	 * @param hasNewLock {@code false} if the callers already held all locks of the call,
	 * in which case an enclosing call on this thread provides the checks
	 * @param hasCallerTransaction whether the call runs inside a transaction of its
	 * caller
	 * @return the result of the method
	 * @throws Throwable if the method fails, or if an entity has conflicting changes
	 */
	public static @Nullable Object invokeWithChecks(MethodInvocation invocation, Object method, boolean hasNewLock,
			boolean hasCallerTransaction) throws Throwable {
		LoadedEntities enclosing = CURRENT.get();
		if (enclosing != null && !hasNewLock) {
			HibernateSpi.use(() -> enclosing.checkArguments(invocation));
			return invocation.proceed();
		}
		LoadedEntities entities = new LoadedEntities(method, hasCallerTransaction);
		CURRENT.set(entities);
		try {
			HibernateSpi.use(entities::addSessionChecks);
			HibernateSpi.use(() -> entities.checkArguments(invocation));
			return invocation.proceed();
		}
		finally {
			CURRENT.set(enclosing);
			HibernateSpi.use(entities::endCall);
		}
	}

	/**
	 * Invokes a repository method. Within a locked call that has a session to check, also
	 * checks the entities in the result, which may refresh them.
	 */
	static @Nullable Object invokeAndCheckResult(MethodInvocation repositoryCall) throws Throwable {
		LoadedEntities entities = CURRENT.get();
		if (entities == null || entities.checksBySession.isEmpty()) {
			return repositoryCall.proceed();
		}
		Object result = repositoryCall.proceed();
		Object content = (result instanceof Streamable<?> page) ? page.toList() : result;
		HibernateSpi.use(() -> entities.check(EntityCandidates.findIn(content)));
		return result;
	}

	/**
	 * Calls the action with the session's {@link SessionCheck}, if the current locked
	 * call has one. Takes a supplier, because getting an event's session already uses the
	 * SPI.
	 */
	static void withSessionCheck(Supplier<Object> session, Consumer<SessionCheck> action) {
		LoadedEntities entities = CURRENT.get();
		if (entities == null) {
			return;
		}
		HibernateSpi.use(() -> {
			SessionCheck check = entities.checksBySession.get(session.get());
			if (check != null) {
				action.accept(check);
			}
		});
	}

	private void checkArguments(MethodInvocation invocation) {
		for (SessionCheck check : this.checksBySession.values()) {
			check.check(EntityCandidates.findInArguments(invocation.getArguments(), check::isEntity));
		}
	}

	private void check(List<Object> candidates) {
		for (SessionCheck check : this.checksBySession.values()) {
			check.check(candidates);
		}
	}

}
