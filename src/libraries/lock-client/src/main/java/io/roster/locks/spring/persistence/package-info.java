/**
 * Protects a {@code @WithLock} method from data that Hibernate or MyBatis cached before
 * the lock was granted. This package is not intended for use by applications.
 * <ol>
 * <li>{@code LoadedEntities} tracks one locked call. It receives entities from the
 * arguments, from {@code HibernateListener} and from {@code RepositoryPostProcessor}.
 * <li>{@code SessionCheck} compares each {@code ManagedEntity} with its copy in
 * {@code StoredEntities}, and decides whether to update, to fail or to warn.
 * <li>{@code ColumnUpdate} copies the outdated columns.
 * <li>{@code EntityRefresh} calls Hibernate's refresh where that is not enough.
 * </ol>
 * These classes never flush a session. Only {@code ManagedEntity.setValue} writes
 * Hibernate's snapshot of an entity.
 */
@NullMarked
package io.roster.locks.spring.persistence;

import org.jspecify.annotations.NullMarked;
