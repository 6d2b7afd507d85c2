package io.roster.locks.spring.persistence;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
 * Guards a locked call against outdated entities, which the thread's Hibernate sessions
 * loaded before the call. Each such entity is compared with the database when the call
 * first receives or loads it.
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
	}

	private void addSessionChecks() {
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			SessionImplementor session = findOpenSession(resource);
			if (session != null && session.getStatistics().getEntityCount() > 0) {
				HibernateListener.registerWith(session.getFactory());
				this.checksBySession.put(session, new SessionCheck(session, this.method.toString()));
			}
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
	 * may refresh them. If the method returns normally and may have used an outdated
	 * entity, logs a warning, at most once per method.
	 * @param invocation the invocation, whose locks are already held
	 * @param method an object that identifies the method, and whose string form is used
	 * in messages
	 * @param hasNewLock {@code false} if the callers already held all locks of the call,
	 * in which case an enclosing call on this thread provides the checks and logs the
	 * warning
	 * @return the result of the method
	 * @throws Throwable if the method fails, or if an entity has conflicting changes
	 */
	public static @Nullable Object invokeWithChecks(MethodInvocation invocation, Object method, boolean hasNewLock)
			throws Throwable {
		LoadedEntities enclosing = CURRENT.get();
		if (enclosing != null && !hasNewLock) {
			HibernateSpi.use(() -> enclosing.checkArguments(invocation));
			return invocation.proceed();
		}
		LoadedEntities entities = new LoadedEntities(method);
		HibernateSpi.use(entities::addSessionChecks);
		CURRENT.set(entities);
		try {
			HibernateSpi.use(() -> entities.checkArguments(invocation));
			Object result = invocation.proceed();
			entities.warnOnce();
			return result;
		}
		finally {
			CURRENT.set(enclosing);
		}
	}

	/**
	 * Invokes a repository method. Within a locked call that has a session to check, also
	 * checks the entities in the result, which may refresh them, unless the method
	 * returns a {@link Stream}.
	 */
	static @Nullable Object invokeAndCheckResult(MethodInvocation repositoryCall) throws Throwable {
		LoadedEntities entities = CURRENT.get();
		if (entities == null || entities.checksBySession.isEmpty()) {
			return repositoryCall.proceed();
		}
		if (repositoryCall.getMethod().getReturnType() == Stream.class) {
			return repositoryCall.proceed();
		}
		entities.runningRepositoryCalls++;
		try {
			Object result = repositoryCall.proceed();
			Object content = (result instanceof Streamable<?> page) ? page.toList() : result;
			HibernateSpi.use(() -> entities.check(EntityCandidates.findIn(content)));
			return result;
		}
		finally {
			entities.runningRepositoryCalls--;
		}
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

	/**
	 * Returns whether the current locked call is executing a repository method whose
	 * result will be checked.
	 */
	static boolean isInRepositoryCall() {
		LoadedEntities entities = CURRENT.get();
		return entities != null && entities.runningRepositoryCalls > 0;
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

	private void warnOnce() {
		if (this.checksBySession.isEmpty() || WARNED_METHODS.contains(this.method)) {
			return;
		}
		try {
			for (SessionCheck check : this.checksBySession.values()) {
				String problem = check.findProblem();
				if (problem != null && WARNED_METHODS.add(this.method)) {
					log.warn(
							"{} may have used an entity that is older than its lock: {}. Do not load the entity before "
									+ "the lock, or call EntityManager.refresh in the method",
							this.method, problem);
				}
			}
		}
		catch (RuntimeException | LinkageError | StackOverflowError ex) {
			// The method has succeeded, and a warning must not change that.
			log.debug("The search for outdated entities of {} was skipped", this.method, ex);
		}
	}

}
