package io.roster.locks.spring.persistence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/** A read-only view of an entity in a session, with the values that it has now. */
final class ManagedEntity {

	/** The lock modes that a refresh keeps without a side effect on the version. */
	private static final Set<LockMode> REFRESHABLE_MODES = Set.of(LockMode.NONE, LockMode.READ,
			LockMode.PESSIMISTIC_READ, LockMode.PESSIMISTIC_WRITE, LockMode.UPGRADE_NOWAIT,
			LockMode.UPGRADE_SKIPLOCKED);

	private final SessionImplementor session;

	private final Object instance;

	private final EntityEntry entry;

	private final List<Property> properties = new ArrayList<>();

	private ManagedEntity(SessionImplementor session, Object instance, EntityEntry entry) {
		this.session = session;
		this.instance = instance;
		this.entry = entry;
		Object[] current = entry.getPersister().getValues(instance);
		// A read-only entity has no loaded state.
		Object[] loaded = Objects.requireNonNullElse(entry.getLoadedState(), current);
		entry.getPersister().getAttributeMappings().forEach((mapping) -> {
			int position = mapping.getStateArrayPosition();
			// The foreign key of a unidirectional collection is no property of the class.
			if (mapping.getAttributeMetadata().isSelectable()) {
				this.properties.add(new Property(mapping, loaded[position], current[position]));
			}
		});
	}

	/**
	 * Returns the view, or {@code null} unless the value is a loaded entity of the
	 * session.
	 */
	static @Nullable ManagedEntity of(SessionImplementor session, @Nullable Object value) {
		if (value == null || !Hibernate.isInitialized(value)) {
			return null;
		}
		Object instance = Hibernate.unproxy(value);
		EntityEntry entry = session.getPersistenceContext().getEntry(instance);
		return (entry != null) ? new ManagedEntity(session, instance, entry) : null;
	}

	Object instance() {
		return this.instance;
	}

	EntityKey key() {
		return this.entry.getEntityKey();
	}

	List<Property> properties() {
		return this.properties;
	}

	/** Returns whether the entity is inserted, and the application has not removed it. */
	boolean hasRow() {
		return this.entry.isExistsInDatabase() && !this.entry.getStatus().isDeletedOrGone();
	}

	boolean isVersioned() {
		return this.entry.getPersister().isVersioned()
				|| this.entry.getPersister().optimisticLockStyle().isAllOrDirty();
	}

	boolean isWrittenByTransaction() {
		return this.entry.getLockMode() == LockMode.WRITE;
	}

	boolean isStoredIn(Set<String> tables) {
		return Stream.of(this.entry.getPersister().getPropertySpaces()).anyMatch(tables::contains);
	}

	/** Returns whether a refresh would renew what optimistic locking compares. */
	boolean hasOtherVersionThan(Object copy) {
		EntityPersister type = this.entry.getPersister();
		if (type.isVersioned()) {
			return !type.getVersionType().isEqual(this.entry.getVersion(), type.getVersion(copy));
		}
		return isVersioned() && conflictsWith(copy);
	}

	/** Returns whether the database has other values than the session has loaded. */
	boolean differsFrom(Object copy) {
		return anyProperty(copy, Property::isOutdated);
	}

	/** Returns whether a value differs that only another writer can have changed. */
	boolean conflictsWith(Object copy) {
		return !isWrittenByTransaction() && !this.entry.isReadOnly() && anyProperty(copy, Property::conflictsWith);
	}

	/** Returns whether a refresh discards no change and renews no version. */
	boolean isRefreshable(@Nullable Object copy) {
		if (!hasRow() || !REFRESHABLE_MODES.contains(this.entry.getLockMode())) {
			return false;
		}
		// Changes of a read-only entity cannot be detected.
		if (this.entry.isReadOnly() && this.entry.getPersister().isMutable()) {
			return false;
		}
		if (copy == null) {
			return this.properties.stream().noneMatch(Property::isChanged);
		}
		return !hasOtherVersionThan(copy) && !anyProperty(copy, Property::isUnsaved);
	}

	private boolean anyProperty(Object copy, BiPredicate<Property, @Nullable Object> test) {
		Object[] stored = this.entry.getPersister().getValues(copy);
		for (Property property : this.properties) {
			if (property.anyPart(stored[property.mapping().getStateArrayPosition()], test)) {
				return true;
			}
		}
		return false;
	}

	/** Returns the entities to which some associations refer. Loads nothing. */
	List<Object> associatedEntities(Predicate<Property> associations) {
		return parts().filter(associations).flatMap((part) -> part.entities().stream()).toList();
	}

	List<EntityKey> associatedKeys(Predicate<Property> associations) {
		List<EntityKey> keys = new ArrayList<>();
		for (Object associated : associatedEntities(associations)) {
			ManagedEntity entity = of(this.session, associated);
			if (entity != null) {
				keys.add(entity.key());
			}
		}
		return keys;
	}

	void load(Predicate<Property> associations) {
		for (Property part : parts().filter(associations).toList()) {
			Hibernate.initialize(part.current());
		}
	}

	private Stream<Property> parts() {
		return this.properties.stream().flatMap((property) -> property.flatten().stream());
	}

	@Override
	public String toString() {
		return this.entry.getEntityName() + " " + this.entry.getId();
	}

}
