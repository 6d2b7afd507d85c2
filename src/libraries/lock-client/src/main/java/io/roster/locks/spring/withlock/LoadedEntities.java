package io.roster.locks.spring.withlock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityNotFoundException;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.OptimisticLockException;
import org.hibernate.FlushMode;
import org.hibernate.LockMode;
import org.hibernate.SessionEventListener;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.EmbeddableValuedModelPart;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.hibernate.type.Type;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Brings the entities up to date that Hibernate has loaded before a lock. Clearing the
 * session would be cheaper, but would drop the caller's later changes and break lazy
 * loading. JPA cannot list a session's entities, so this class uses Hibernate's SPI.
 */
record LoadedEntities(SessionImplementor session, LockedMethod method) {

	private static final Logger log = LoggerFactory.getLogger(LoadedEntities.class);

	private static final int MANY = 100;

	private static final Map<LockedMethod, Boolean> WARNED = Collections.synchronizedMap(new WeakHashMap<>());

	static void refresh(LockedMethod method) {
		for (Object resource : List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
			if (resource instanceof EntityManagerHolder holder
					&& holder.getEntityManager().getDelegate() instanceof SessionImplementor session) {
				new LoadedEntities(session, method).refresh(session.getPersistenceContext());
			}
		}
	}

	private void refresh(PersistenceContext context) {
		if (context.getNumberOfManagedEntities() > MANY && WARNED.put(this.method, true) == null) {
			log.warn("Each call of {} checks {} entities that were loaded before the lock. Load only their ids",
					this.method, context.getNumberOfManagedEntities());
		}
		List<Object> outdated = new ArrayList<>();
		List<Object> deleted = new ArrayList<>();
		for (Map.Entry<Object, EntityEntry> managed : context.reentrantSafeEntityEntries()) {
			Object entity = managed.getKey();
			EntityEntry entry = managed.getValue();
			// Nobody else can change a row that this transaction has written.
			if (entry.isExistsInDatabase() && entry.getLockMode() != LockMode.WRITE && this.session.contains(entity)) {
				Object[] row = entry.getPersister().getDatabaseSnapshot(entry.getId(), this.session);
				if (row == null || !reconcile(entity, entry, row)) {
					((row != null) ? outdated : deleted).add(entity);
				}
			}
		}
		List<PersistentCollection<?>> collections = new ArrayList<>();
		context.forEachCollectionEntry((collection, entry) -> {
			collections.add(collection);
			CollectionPersister type = entry.getLoadedPersister();
			if (type != null && collection.wasInitialized() && isOutdated(collection, type)) {
				outdated.add(collection.getOwner());
			}
		}, true);
		if (outdated.isEmpty() && deleted.isEmpty()) {
			return;
		}
		if (!mayRefresh()) {
			throw tooOld("a loaded entity");
		}
		if (mayFlush()) {
			this.session.flush();
		}
		outdated.removeAll(deleted);
		try {
			outdated.stream().filter(this.session::contains).forEach(this.session::refresh);
		}
		catch (EntityNotFoundException ex) {
			throw tooOld("an entity with a deleted child (" + ex.getMessage() + ")");
		}
		deleted.forEach(this.session::detach);
		collections.removeIf((collection) -> context.getCollectionEntry(collection) != null);
		this.session.addEventListeners(new ReplacedCollections(collections));
	}

	/**
	 * Returns whether the entity is current. If a refresh would discard the caller's
	 * changes, the entity gets the new values of its other columns here.
	 */
	private boolean reconcile(Object entity, EntityEntry entry, Object[] row) {
		EntityPersister type = entry.getPersister();
		Object[] values = type.getValues(entity);
		Object[] loaded = Objects.requireNonNullElse(entry.getLoadedState(), values);
		for (int i : Objects.requireNonNullElse(type.findModified(row, loaded, entity, this.session), new int[0])) {
			Type column = type.getPropertyTypes()[i];
			if (isSame(column, row[i], loaded[i])) {
				continue;
			}
			if (type.findDirty(values, loaded, entity, this.session) == null && mayRefresh()) {
				return false;
			}
			if (!isSame(column, values[i], loaded[i]) || (type.isVersioned() && i == type.getVersionPropertyIndex())) {
				throw tooOld(type.getEntityName() + " " + entry.getId());
			}
			type.setValue(entity, i, row[i]);
			values[i] = row[i];
			loaded[i] = column.deepCopy(row[i], this.session.getFactory());
		}
		return true;
	}

	/** Only for plain columns. The class of a converted value may lack {@code equals}. */
	private static boolean isSame(Type column, Object one, Object other) {
		return column instanceof BasicType<?> basic
				&& Objects.deepEquals(basic.convertToRelationalValue(one), basic.convertToRelationalValue(other));
	}

	/** Collections with keys, positions or embeddables are always loaded again. */
	private boolean isOutdated(PersistentCollection<?> collection, CollectionPersister type) {
		Object snapshot = collection.getStoredSnapshot();
		Object elements = (snapshot instanceof Map<?, ?> map) ? map.values() : snapshot;
		if (type.hasIndex() || !(elements instanceof Collection<?> loaded)
				|| type.getAttributeMapping().getElementDescriptor() instanceof EmbeddableValuedModelPart) {
			return mayRefresh();
		}
		String owner = type.getOwnerEntityPersister().getEntityName();
		String query = "select e from %s o join o%s e where o = ?1".formatted(owner,
				type.getRole().substring(owner.length()));
		List<Object> rows = ((EntityManager) this.session).createQuery(query, Object.class)
			.setParameter(1, collection.getOwner())
			.setFlushMode(FlushModeType.COMMIT)
			.getResultList();
		List<Object> missing = new ArrayList<>(loaded);
		return !rows.stream().allMatch(missing::remove) || !missing.isEmpty();
	}

	private boolean mayFlush() {
		return this.session.isTransactionInProgress() && this.session.getHibernateFlushMode() != FlushMode.MANUAL;
	}

	/** A refresh cascades, and discards all changes that are not flushed. */
	private boolean mayRefresh() {
		return mayFlush() || !this.session.isDirty();
	}

	private ConcurrencyFailureException tooOld(String entity) {
		return new ConcurrencyFailureException(this.method + " does not run: " + entity
				+ " is older than the lock, and cannot be refreshed. Load and change entities only under the lock");
	}

	/** A refresh gives an entity new collections, and Hibernate ignores the old ones. */
	private record ReplacedCollections(List<PersistentCollection<?>> old) implements SessionEventListener {

		@Override
		public void flushStart() {
			if (this.old.removeIf(PersistentCollection::isDirty)) {
				throw new OptimisticLockException(
						"A changed collection is older than the lock. Under the lock, get it from its entity again");
			}
		}

	}

}
