package io.roster.locks.spring.persistence;

import java.sql.Blob;
import java.sql.Clob;
import java.util.ArrayList;
import java.util.List;

import org.hibernate.Cache;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.jpa.event.spi.CallbackRegistry;
import org.hibernate.jpa.event.spi.CallbackType;
import org.hibernate.metamodel.mapping.AttributeMapping;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.EntityValuedModelPart;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.sql.results.graph.embeddable.EmbeddableValuedFetchable;
import org.jspecify.annotations.Nullable;

/**
 * Gives the outdated columns of one entity their values from the database. Unlike
 * Hibernate's refresh, the update does not cascade and leaves collections alone.
 */
final class ColumnUpdate {

	private final SessionImplementor session;

	private final ManagedEntity entity;

	private final ManagedEntity copy;

	ColumnUpdate(SessionImplementor session, ManagedEntity entity, ManagedEntity copy) {
		this.session = session;
		this.entity = entity;
		this.copy = copy;
	}

	/**
	 * Updates all outdated columns, or none.
	 * @return {@code false} if the application has changed a column, or if the entity
	 * needs more than copied values to be current
	 */
	boolean tryApply() {
		if (this.entity.isReadOnly() || this.entity.isWrittenByTransaction() || this.entity.hasReplacedCollection()) {
			return false;
		}
		// The application may have derived its change from an outdated column.
		if (this.entity.hasUnsavedColumn(this.copy)) {
			return false;
		}
		// A callback expects the values of the row. It might decode a value twice.
		if (hasPostLoadCallback() && this.copy.hasChangedColumn()) {
			return false;
		}
		List<Property> outdated = this.entity.properties().stream().filter(this::differs).toList();
		if (outdated.stream().anyMatch((property) -> property.isChanged() || !isCopyable(property))) {
			return false;
		}
		List<Property> others = this.entity.properties().stream().filter((property) -> !differs(property)).toList();
		List<Property> replaced = new ArrayList<>();
		for (Property property : outdated) {
			AttributeMapping mapping = property.mapping();
			if (mapping instanceof EntityValuedModelPart association) {
				Object target = resolveTarget(property, association);
				this.entity.setValue(mapping, target, target);
			}
			else {
				this.entity.setValue(mapping, mapping.getValue(this.copy.instance()), storedValueOf(property));
				if (property.isMutable()) {
					replaced.add(property);
				}
			}
		}
		others.forEach(this::restore);
		ReplacedValuesListener.watch(this.session, this.entity, replaced);
		evictFromSecondLevelCache();
		callbacks().postLoad(this.entity.instance());
		return true;
	}

	/** With property access, the setter of one column may have changed another. */
	private void restore(Property property) {
		AttributeMapping mapping = property.mapping();
		Object instance = this.entity.instance();
		boolean isLoadedColumn = mapping instanceof BasicValuedModelPart
				&& ValueComparison.isFetched(property.current());
		if (isLoadedColumn && !ValueComparison.EXACT.isSame(mapping, property.current(), mapping.getValue(instance))) {
			mapping.setValue(instance, property.current());
		}
	}

	private boolean hasPostLoadCallback() {
		return callbacks().hasRegisteredCallbacks(this.entity.instance().getClass(), CallbackType.POST_LOAD);
	}

	private CallbackRegistry callbacks() {
		return this.session.getFactory().getEventEngine().getCallbackRegistry();
	}

	/**
	 * Compares exactly. The row is known to have changed, so a difference that looks like
	 * rounding, such as from 0.40 to 0, may be part of that change.
	 */
	private boolean differs(Property property) {
		return property.anyPartMatches(storedValueOf(property), Property::isOtherColumnValue);
	}

	/**
	 * Returns whether the stored value is usable outside the session that has read it.
	 */
	private boolean isCopyable(Property property) {
		if (property.mapping() instanceof EntityValuedModelPart) {
			return ValueComparison.isFetched(storedValueOf(property));
		}
		if (property.mapping() instanceof EmbeddableValuedFetchable embeddable
				&& embeddable.getParentInjectionAttributePropertyAccess() != null) {
			return false;
		}
		return !property.anyPartMatches(storedValueOf(property), ColumnUpdate::needsSession);
	}

	private static boolean needsSession(Property part, @Nullable Object stored) {
		boolean isReadLater = !ValueComparison.isFetched(stored) || stored instanceof Blob || stored instanceof Clob;
		return isReadLater || !(part.mapping() instanceof BasicValuedModelPart);
	}

	private @Nullable Object resolveTarget(Property property, EntityValuedModelPart association) {
		if (!(ValueComparison.keyOf(association, storedValueOf(property)) instanceof EntityKey key)) {
			return null;
		}
		// A loaded association must remain usable after the session has closed.
		boolean wasLoaded = Hibernate.isInitialized(property.current());
		Object target = this.session.internalLoad(key.getEntityName(), key.getIdentifier(), wasLoaded, false);
		if (wasLoaded) {
			Hibernate.initialize(target);
		}
		return target;
	}

	private @Nullable Object storedValueOf(Property property) {
		return this.copy.loadedValueOf(property.mapping());
	}

	/** Evicts what a refresh evicts, because the cache may be as old as the entity. */
	private void evictFromSecondLevelCache() {
		Cache cache = this.session.getFactory().getCache();
		EntityKey key = this.entity.key();
		cache.evictEntityData(key.getEntityName(), key.getIdentifier());
		for (Property property : this.entity.properties()) {
			if (property.mapping() instanceof PluralAttributeMapping plural) {
				cache.evictCollectionData(plural.getCollectionDescriptor().getRole(), key.getIdentifier());
			}
		}
	}

}
