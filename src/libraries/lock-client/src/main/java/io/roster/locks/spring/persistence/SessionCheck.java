package io.roster.locks.spring.persistence;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import jakarta.persistence.EntityNotFoundException;
import org.hibernate.Hibernate;
import org.hibernate.HibernateException;
import org.hibernate.UnresolvableObjectException;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.ConcurrencyFailureException;

/**
 * Checks the entities of one session during one locked call. An entity that equals its
 * row is never touched. An outdated entity is refreshed if that discards no change and
 * renews no version. Otherwise the entity is left alone.
 */
final class SessionCheck {

	private final SessionImplementor session;

	private final String method;

	/** The entities that Hibernate has read from the database during the call. */
	private final Set<Object> read = identitySet();

	/** The entities that the method has received or loaded. */
	private final Set<Object> checked = identitySet();

	/** The entities that the method can reach through an association. */
	private final Set<Object> inspected = identitySet();

	/** The checked entities whose rows no longer exist. */
	private final Set<Object> deleted = identitySet();

	/** The outdated entities that were left alone, each with a text for the warning. */
	private final IdentityHashMap<Object, String> problems = new IdentityHashMap<>();

	private final Set<String> queriedTables = new HashSet<>();

	private boolean comparing;

	SessionCheck(SessionImplementor session, String method) {
		this.session = session;
		this.method = method;
	}

	private static Set<Object> identitySet() {
		return Collections.newSetFromMap(new IdentityHashMap<>());
	}

	boolean isEntity(Object value) {
		return value instanceof HibernateProxy
				|| this.session.getFactory().getMappingMetamodel().isEntityClass(value.getClass());
	}

	void recordRead(Object entity) {
		this.read.add(entity);
		this.problems.remove(entity);
		forgetDetachedEntities();
	}

	void recordQuery(Set<String> tables) {
		this.queriedTables.addAll(tables);
	}

	/**
	 * Checks the result of a {@code find}. Returns {@code null} if its row is deleted.
	 */
	@Nullable Object checkFound(Object found) {
		if (!isIdle()) {
			return found;
		}
		check(List.of(found));
		Object entity = Hibernate.unproxy(found);
		if (this.deleted.contains(entity)) {
			this.problems.remove(entity);
			return null;
		}
		return found;
	}

	/**
	 * Checks the entities among the candidates, and those to which they cascade a
	 * refresh.
	 * @throws ConcurrencyFailureException if saving an entity would overwrite a change of
	 * another writer
	 */
	void check(List<Object> candidates) {
		if (!isIdle()) {
			return;
		}
		List<ManagedEntity> older = new ArrayList<>();
		List<Object> associated = new ArrayList<>();
		Deque<Object> pending = new ArrayDeque<>(candidates);
		while (!pending.isEmpty()) {
			ManagedEntity entity = ManagedEntity.of(this.session, pending.remove());
			if (entity != null && this.checked.add(entity.instance())) {
				pending.addAll(entity.associatedEntities(Property::cascadesRefresh));
				associated.addAll(entity.associatedEntities(Property::refersToEntities));
				if (isOlderThanLock(entity)) {
					older.add(entity);
				}
			}
		}
		EntityRefresh refresh = new EntityRefresh(this.session, this.method);
		if (tryCompare(older, (stored) -> findOutdated(older, stored, refresh))) {
			withoutChecks(older, refresh::run);
		}
		inspect(associated);
		forgetDetachedEntities();
	}

	private void findOutdated(List<ManagedEntity> entities, StoredEntities stored, EntityRefresh refresh) {
		for (ManagedEntity entity : entities) {
			this.problems.remove(entity.instance());
			ManagedEntity copy = stored.copyOf(entity.key());
			if (copy == null) {
				recordDeleted(entity);
			}
			else if (entity.hasOtherVersionThan(copy)) {
				this.problems.put(entity.instance(), entity + " has an outdated version");
			}
			else if (entity.differsFrom(copy) && !refresh.tryAdd(entity, stored)) {
				if (entity.conflictsWith(copy)) {
					throw EntityRefresh.failure(entity, this.method,
							"a refresh would discard unsaved changes, renew a version or bypass a filter", null);
				}
				this.problems.put(entity.instance(), entity + " differs from the database, and cannot be refreshed");
			}
		}
	}

	private void recordDeleted(ManagedEntity entity) {
		if (entity.isWrittenByTransaction()) {
			return;
		}
		if (entity.isRestricted()) {
			// The session's own update may have hidden the row.
			this.problems.put(entity.instance(), entity + " was deleted, or its @SQLRestriction hides it");
		}
		else {
			this.deleted.add(entity.instance());
			this.problems.put(entity.instance(), entity + " was deleted");
		}
	}

	/** Looks for outdated columns in entities that Roster does not refresh. */
	void inspect(List<Object> candidates) {
		if (!isIdle()) {
			return;
		}
		List<ManagedEntity> older = new ArrayList<>();
		for (Object candidate : candidates) {
			ManagedEntity entity = ManagedEntity.of(this.session, candidate);
			if (entity != null && isUnprotected(entity) && this.inspected.add(entity.instance())) {
				older.add(entity);
			}
		}
		tryCompare(older, (stored) -> {
			for (ManagedEntity entity : older) {
				ManagedEntity copy = stored.copyOf(entity.key());
				if (copy != null && entity.isChangedInDatabase(copy)) {
					this.problems.put(entity.instance(), "an association leads to " + entity + ", which is outdated");
				}
			}
		});
	}

	/**
	 * Returns {@code false} if the copies cannot be read outside of a transaction, as the
	 * large objects of PostgreSQL. The next load of such an entity checks it again.
	 */
	private boolean tryCompare(List<ManagedEntity> entities, Consumer<StoredEntities> comparison) {
		try {
			withoutChecks(entities, () -> StoredEntities.read(this.session, entities, comparison));
			return true;
		}
		catch (HibernateException ex) {
			if (this.session.isTransactionInProgress()) {
				throw ex;
			}
			for (ManagedEntity entity : entities) {
				this.checked.remove(entity.instance());
				this.problems.put(entity.instance(), entity + " could not be read without a transaction (" + ex + ")");
			}
			return false;
		}
	}

	/** Runs work on some entities. The loads of this work cause no further checks. */
	private void withoutChecks(List<ManagedEntity> entities, Runnable work) {
		if (entities.isEmpty()) {
			return;
		}
		this.comparing = true;
		try {
			work.run();
		}
		catch (EntityNotFoundException | UnresolvableObjectException ex) {
			// A surrounding find would return null for these exceptions.
			throw EntityRefresh.failure(entities.get(0), this.method, "a row that belongs to it was deleted", ex);
		}
		finally {
			this.comparing = false;
		}
	}

	/** Describes an entity that may still be outdated at the end of the call, if any. */
	@Nullable String findProblem() {
		if (!this.session.isOpen()) {
			return null;
		}
		this.problems.keySet().removeIf(this::isDetached);
		if (!this.problems.isEmpty()) {
			return this.problems.values().iterator().next();
		}
		if (this.queriedTables.isEmpty()) {
			return null;
		}
		for (Object managed : this.session.getManagedEntities()) {
			ManagedEntity entity = ManagedEntity.of(this.session, managed);
			if (entity != null && isUnprotected(entity) && entity.isStoredIn(this.queriedTables)) {
				return "a query outside of a repository may have returned " + entity;
			}
		}
		return null;
	}

	private boolean isOlderThanLock(ManagedEntity entity) {
		return entity.hasRow() && !this.read.contains(entity.instance());
	}

	/** Returns whether neither a check, a version nor a row lock protects the entity. */
	private boolean isUnprotected(ManagedEntity entity) {
		return isOlderThanLock(entity) && !this.checked.contains(entity.instance()) && !entity.isVersioned()
				&& !entity.isWrittenByTransaction();
	}

	/**
	 * Returns whether a load comes from the method itself. Merges, flushes and entity
	 * callbacks also load entities, and a refresh must not interrupt them.
	 */
	private boolean isIdle() {
		if (this.comparing || !this.session.isOpen()) {
			return false;
		}
		PersistenceContext context = this.session.getPersistenceContext();
		boolean isMerging = this.session.getLoadQueryInfluencers().getEnabledCascadingFetchProfile() != null;
		return !isMerging && !context.isFlushing() && context.getCascadeLevel() == 0 && context.isLoadFinished();
	}

	/** Frees the entities of a batch job that clears its session from time to time. */
	private void forgetDetachedEntities() {
		int limit = 2 * this.session.getPersistenceContext().getNumberOfManagedEntities();
		for (Set<Object> entities : List.of(this.read, this.checked, this.inspected)) {
			if (entities.size() > limit) {
				entities.removeIf(this::isDetached);
			}
		}
	}

	private boolean isDetached(Object entity) {
		return !this.session.getPersistenceContext().isEntryFor(entity);
	}

}
