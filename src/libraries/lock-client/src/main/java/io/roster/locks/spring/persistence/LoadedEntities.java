package io.roster.locks.spring.persistence;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInvocation;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.data.util.Streamable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The entities that the Hibernate sessions of a thread have loaded before a locked call.
 * Each of them is checked when the call first receives or loads it.
 */
public final class LoadedEntities {

	private static final Logger log = LoggerFactory.getLogger(LoadedEntities.class);

	private static final ThreadLocal<@Nullable LoadedEntities> CURRENT = new ThreadLocal<>();

	private static final Set<Object> WARNED_METHODS = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final Object method;

	private final IdentityHashMap<Object, SessionCheck> checksBySession = new IdentityHashMap<>();

	private int runningRepositoryCalls;

	private LoadedEntities(Object method) {
		this.method = method;
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			if (resource instanceof EntityManagerHolder holder && holder.getEntityManager().isOpen()
					&& holder.getEntityManager().getDelegate() instanceof SessionImplementor session
					&& session.getStatistics().getEntityCount() > 0) {
				HibernateListener.registerWith(session.getFactory());
				this.checksBySession.put(session, new SessionCheck(session, method.toString()));
			}
		}
	}

	/**
	 * Runs a locked method, and checks the entities that it receives or loads.
	 * @param invocation the call, which holds its locks
	 * @param method identifies the method, and names it in messages
	 * @param hasNewLock {@code false} if the callers already held all locks of the call
	 * @return the result of the method
	 * @throws Throwable if the method fails, or an entity has conflicting changes
	 */
	public static @Nullable Object checkDuring(MethodInvocation invocation, Object method, boolean hasNewLock)
			throws Throwable {
		LoadedEntities ofCaller = CURRENT.get();
		if (ofCaller != null && !hasNewLock) {
			ofCaller.checkArguments(invocation);
			return invocation.proceed();
		}
		LoadedEntities entities = new LoadedEntities(method);
		CURRENT.set(entities);
		try {
			entities.checkArguments(invocation);
			Object result = invocation.proceed();
			entities.warnOnce();
			return result;
		}
		finally {
			CURRENT.set(ofCaller);
		}
	}

	/** Runs a method of a repository. Inside of a locked call, checks the result. */
	static @Nullable Object checkResultOf(MethodInvocation repositoryCall) throws Throwable {
		LoadedEntities entities = CURRENT.get();
		if (entities == null || entities.checksBySession.isEmpty()
				|| repositoryCall.getMethod().getReturnType() == Stream.class) {
			return repositoryCall.proceed();
		}
		entities.runningRepositoryCalls++;
		try {
			Object result = repositoryCall.proceed();
			Object content = (result instanceof Streamable<?> page) ? page.toList() : result;
			entities.check(EntityCandidates.in(content));
			return result;
		}
		finally {
			entities.runningRepositoryCalls--;
		}
	}

	/** Returns the check of a session, or {@code null} if the session needs none. */
	static @Nullable SessionCheck checkOf(@Nullable Object session) {
		LoadedEntities entities = CURRENT.get();
		return (entities != null) ? entities.checksBySession.get(session) : null;
	}

	static boolean isInRepositoryCall() {
		LoadedEntities entities = CURRENT.get();
		return entities != null && entities.runningRepositoryCalls > 0;
	}

	private void checkArguments(MethodInvocation invocation) {
		for (SessionCheck check : this.checksBySession.values()) {
			check.check(EntityCandidates.inArguments(invocation.getArguments(), check::isEntity));
		}
	}

	private void check(List<Object> candidates) {
		for (SessionCheck check : this.checksBySession.values()) {
			check.check(candidates);
		}
	}

	private void warnOnce() {
		if (this.checksBySession.isEmpty() || WARNED_METHODS.contains(this.method)) {
			return;
		}
		for (SessionCheck check : this.checksBySession.values()) {
			String problem = check.findProblem();
			if (problem != null && WARNED_METHODS.add(this.method)) {
				log.warn("{} may have used an entity that is older than its lock: {}. Do not load the entity before "
						+ "the lock, or call EntityManager.refresh in the method", this.method, problem);
			}
		}
	}

}
