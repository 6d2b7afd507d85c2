package io.roster.locks.spring.persistence;

import java.util.IdentityHashMap;
import java.util.List;

import jakarta.persistence.OptimisticLockException;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.AttributeMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * An entity that a locked method has received from outside its own sessions, with the
 * values that it had when the method began. Also holds the values with which a merge has
 * loaded an entity.
 */
final class DetachedEntity {

	private final EntityPersister type;

	private final Object instance;

	/** Omits the values that are not loaded or cannot be compared. */
	private final IdentityHashMap<AttributeMapping, @Nullable Object> received = new IdentityHashMap<>();

	DetachedEntity(EntityPersister type, Object instance) {
		this.type = type;
		this.instance = instance;
		for (Property part : parts()) {
			Object value = part.current();
			boolean isLoaded = ValueComparison.isFetched(value)
					&& (!part.isCollection() || Hibernate.isInitialized(value));
			if (isLoaded && part.equalsItsCopy(value)) {
				this.received.put(part.mapping(),
						part.isCollection() ? EntityCandidates.findIn(value) : part.copyOf(value));
			}
		}
	}

	List<Property> parts() {
		Object[] values = this.type.getValues(this.instance);
		return Property.listOf(this.type, values, values).stream().flatMap((it) -> it.flatten().stream()).toList();
	}

	boolean isChanged() {
		return parts().stream().filter((part) -> this.received.containsKey(part.mapping())).anyMatch(this::isChanged);
	}

	private boolean isChanged(Property part) {
		if (part.isCollection()) {
			return !EntityCandidates.findIn(part.current()).equals(this.received.get(part.mapping()));
		}
		return sinceReceived(part).isChanged();
	}

	private Property sinceReceived(Property part) {
		return new Property(part.mapping(), this.received.get(part.mapping()), part.current());
	}

	/** Returns whether the session is about to write the received values to the row. */
	boolean awaitsFlushIn(SessionImplementor session) {
		if (!session.getFactory().equals(this.type.getFactory())
				|| !(ValueComparison.keyOf(this.type, this.instance) instanceof EntityKey key)) {
			return false;
		}
		ManagedEntity merged = ManagedEntity.of(session, session.getPersistenceContextInternal().getEntity(key));
		return merged != null && merged.instance().getClass() == this.instance.getClass() && merged.awaitsFlush()
				&& findDifference(merged) == null;
	}

	/** Returns whether the other entity began with exactly the received column values. */
	boolean beganEqualTo(@Nullable DetachedEntity other) {
		if (other == null || !other.type.equals(this.type)) {
			return false;
		}
		return this.received.keySet()
			.stream()
			.filter((mapping) -> !mapping.isPluralAttributeMapping())
			.allMatch((mapping) -> other.received.containsKey(mapping)
					&& ValueComparison.EXACT.isSame(mapping, this.received.get(mapping), other.received.get(mapping)));
	}

	/** Fails if the row of the merged entity differs from the received values. */
	void checkMerge(SessionImplementor session, ManagedEntity merged, Object method) {
		StoredEntities.read(session, List.of(), (stored) -> {
			ManagedEntity copy = stored.copyOf(merged.key());
			AttributeMapping difference = (copy != null) ? findDifference(copy) : null;
			if (difference != null) {
				session.markForRollbackOnly();
				throw new OptimisticLockException(("%s is older than the lock of %s, and is not merged: "
						+ "its property '%s' differs from the database. Load the entity by its id in the method. "
						+ "To overwrite the row on purpose, set overwritesEntities = true")
					.formatted(merged, method, difference.getAttributeName()));
			}
		});
	}

	private @Nullable AttributeMapping findDifference(ManagedEntity copy) {
		List<Property> row = copy.flattenProperties().toList();
		List<Property> parts = parts();
		for (int i = 0; i < row.size(); i++) {
			AttributeMapping mapping = parts.get(i).mapping();
			if (this.received.containsKey(mapping)
					&& sinceReceived(parts.get(i)).isWrittenSinceLoad(row.get(i).current())) {
				return mapping;
			}
		}
		return null;
	}

}
