package io.roster.locks.spring.persistence;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import jakarta.persistence.EntityManagerFactory;
import org.aopalliance.intercept.MethodInvocation;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.loader.ast.spi.CascadingFetchProfile;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.data.util.Streamable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Guards a locked call against outdated entities, which the thread's Hibernate sessions
 * loaded before the call. Each such entity is compared with the database when the call
 * first receives or loads it. The {@link FlushCheck} covers all other entities.
 */
public final class LoadedEntities {

	/**
	 * Not a scoped value, which the subtasks of a {@code StructuredTaskScope} inherit. A
	 * Hibernate session must stay on its thread.
	 */
	private static final ThreadLocal<@Nullable LoadedEntities> CURRENT = new ThreadLocal<>();

	private final Object method;

	private final IdentityHashMap<Object, SessionCheck> checksBySession = new IdentityHashMap<>();

	private final IdentityHashMap<SessionImplementor, CurrentEntities> currentBySession = new IdentityHashMap<>();

	/** The sessions of the transactions that are suspended during the call. */
	private final IdentityHashMap<SessionImplementor, CurrentEntities> suspended = new IdentityHashMap<>();

	/** The received entities of no bound session, with null once they need no check. */
	private final IdentityHashMap<Object, @Nullable DetachedEntity> detached = new IdentityHashMap<>();

	/** The entities that the running merge has read, before it copies values to them. */
	private final IdentityHashMap<Object, DetachedEntity> readByMerge = new IdentityHashMap<>();

	private final @Nullable LoadedEntities enclosing = CURRENT.get();

	private LoadedEntities(Object method) {
		this.method = method;
	}

	private void addSessionChecks(List<Object> transactionResources) {
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			SessionImplementor session = findOpenSession(resource);
			if (session != null) {
				CurrentEntities current = follow(session);
				current.beginCall(this.method.toString());
				this.currentBySession.put(session, current);
				if (session.getStatistics().getEntityCount() > 0) {
					this.checksBySession.put(session, new SessionCheck(session, this.method.toString(), current));
				}
			}
		}
		for (Object resource : transactionResources) {
			SessionImplementor session = findOpenSession(resource);
			if (session != null && !this.currentBySession.containsKey(session)) {
				this.suspended.put(session, follow(session));
			}
		}
	}

	private static CurrentEntities follow(SessionImplementor session) {
		HibernateListener.registerWith(session.getFactory());
		return FlushCheck.of(session).current();
	}

	/** Checks the managed entities among the arguments, and remembers the others. */
	private void receive(MethodInvocation invocation, BeanFactory beans, boolean overwrites, boolean hasNewLock) {
		List<Object> candidates = EntityCandidates.findInArguments(invocation.getArguments());
		check(candidates);
		Set<Object> visited = CurrentEntities.identitySet();
		IdentityHashMap<Class<?>, @Nullable EntityPersister> types = new IdentityHashMap<>();
		Deque<Object> pending = new ArrayDeque<>(candidates);
		while (!pending.isEmpty()) {
			Object value = pending.remove();
			if (!EntityCandidates.isEntity(value) || !Hibernate.isInitialized(value)) {
				continue;
			}
			Object instance = Hibernate.unproxy(value);
			EntityPersister type = (visited.add(instance) && !isManaged(instance))
					? types.computeIfAbsent(instance.getClass(), (_) -> findType(instance, beans)) : null;
			if (type != null) {
				DetachedEntity entity = new DetachedEntity(type, instance);
				if (hasNewLock && this.currentBySession.keySet().stream().noneMatch(entity::awaitsFlushIn)) {
					this.detached.put(instance, entity);
				}
				entity.parts()
					.stream()
					.filter(Property::cascadesRefresh)
					.forEach((part) -> pending.addAll(part.getLoadedEntities()));
			}
		}
		if (overwrites) {
			visited.forEach(this::forgetReceived);
		}
	}

	private boolean isManaged(Object entity) {
		return this.currentBySession.keySet()
			.stream()
			.anyMatch((session) -> session.getPersistenceContextInternal().isEntryFor(entity));
	}

	/** Asks the beans, because a method without a transaction has no session yet. */
	private static @Nullable EntityPersister findType(Object entity, BeanFactory beans) {
		for (EntityManagerFactory bean : beans.getBeanProvider(EntityManagerFactory.class)) {
			Object target = (bean instanceof EntityManagerFactoryInfo info) ? info.getNativeEntityManagerFactory()
					: bean;
			if (target instanceof SessionFactoryImplementor factory
					&& factory.getMappingMetamodel().isEntityClass(entity.getClass())) {
				HibernateListener.registerWith(factory);
				return factory.getMappingMetamodel().getEntityDescriptor(entity.getClass());
			}
		}
		return null;
	}

	void forgetReceived(Object entity) {
		this.detached.replace(entity, null);
		if (this.enclosing != null) {
			this.enclosing.forgetReceived(entity);
		}
	}

	/**
	 * Remembers a row that a merge reads, which saves {@link #checkMerge} a query. The
	 * second-level cache may not know the previous holder's write.
	 */
	void recordLoad(SessionImplementor session, EntityPersister type, Object entity) {
		if (!hasDetached() || type.isVersioned() || type.canReadFromCache()) {
			return;
		}
		if (session.getLoadQueryInfluencers().getEnabledCascadingFetchProfile() == CascadingFetchProfile.MERGE) {
			this.readByMerge.put(entity, new DetachedEntity(type, entity));
		}
	}

	private boolean hasDetached() {
		return !this.detached.isEmpty() || (this.enclosing != null && this.enclosing.hasDetached());
	}

	/** Forgets the rows, because the method's own SQL may change them from now on. */
	void endMerge() {
		this.readByMerge.clear();
	}

	/** Fails if this or an enclosing call has changed an outdated detached entity. */
	void checkMerge(SessionImplementor session, Object original, @Nullable Object result) {
		ManagedEntity merged = ManagedEntity.of(session, result);
		if (merged == null || !Hibernate.isInitialized(original)) {
			return;
		}
		Object instance = Hibernate.unproxy(original);
		if (!merged.hasRow() || merged.isWrittenByTransaction()) {
			forgetReceived(instance);
		}
		for (LoadedEntities call = this; call != null; call = call.enclosing) {
			DetachedEntity received = call.detached.get(instance);
			if (received != null && received.isChanged()) {
				if (!merged.isVersioned() && !received.beganEqualTo(this.readByMerge.get(merged.instance()))) {
					received.checkMerge(session, merged, call.method);
				}
				forgetReceived(instance);
			}
		}
		this.suspended.values().forEach((current) -> current.recordMerge(instance, merged, session));
	}

	/** Extends the {@link FlushCheck} to the flushes that come after the release. */
	private void endCall(boolean hasCallerTransaction) {
		String name = this.method.toString();
		try {
			this.currentBySession.forEach((session, current) -> {
				if (session.isOpen() && !isFlushedAtCommit(session)) {
					current.keepUnsavedOld(checkedIn(session), name, false);
				}
			});
			this.suspended.values().forEach((current) -> current.keepUnsavedOld(this.detached.keySet(), name, true));
		}
		finally {
			this.currentBySession.values().forEach(CurrentEntities::endCall);
		}
		if (hasCallerTransaction) {
			this.currentBySession.forEach((session, current) -> {
				current.keepChangedEntities();
				current.resumeEnclosingCall(checkedIn(session));
			});
		}
	}

	private Set<Object> checkedIn(SessionImplementor session) {
		SessionCheck check = this.checksBySession.get(session);
		return (check != null) ? check.checked() : Set.of();
	}

	private static boolean isFlushedAtCommit(SessionImplementor session) {
		return session.isTransactionInProgress() && session.getHibernateFlushMode() != FlushMode.MANUAL;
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
	 * Invokes a locked method, whose locks are already held, and checks its entities.
	 * @param hasNewLock {@code false} if the callers already held all locks of the call,
	 * in which case an enclosing call on this thread provides the checks
	 * @param transactionResources the resource holders of the thread's open transactions,
	 * including the suspended ones
	 */
	public static @Nullable Object invokeWithChecks(MethodInvocation invocation, Object method, boolean overwrites,
			BeanFactory beans, boolean hasNewLock, boolean hasCallerTransaction, List<Object> transactionResources)
			throws Throwable {
		LoadedEntities enclosing = CURRENT.get();
		if (enclosing != null && !hasNewLock) {
			HibernateSpi.use(() -> enclosing.receive(invocation, beans, overwrites, false));
			return invocation.proceed();
		}
		LoadedEntities entities = new LoadedEntities(method);
		CURRENT.set(entities);
		try {
			HibernateSpi.use(() -> entities.addSessionChecks(transactionResources));
			HibernateSpi.use(() -> entities.receive(invocation, beans, overwrites, true));
			return invocation.proceed();
		}
		finally {
			CURRENT.set(enclosing);
			HibernateSpi.use(() -> entities.endCall(hasCallerTransaction));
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
		ifInCall((entities) -> {
			SessionCheck check = entities.checksBySession.get(session.get());
			if (check != null) {
				action.accept(check);
			}
		});
	}

	static void ifInCall(Consumer<LoadedEntities> action) {
		LoadedEntities entities = CURRENT.get();
		if (entities != null) {
			HibernateSpi.use(() -> action.accept(entities));
		}
	}

	private void check(List<Object> candidates) {
		for (SessionCheck check : this.checksBySession.values()) {
			check.check(candidates);
		}
	}

}
