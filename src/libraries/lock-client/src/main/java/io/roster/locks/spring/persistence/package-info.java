/**
 * Protects a {@code @WithLock} method from data that Hibernate or MyBatis cached before
 * the lock was granted. This package is not intended for use by applications.
 * <ol>
 * <li>{@code LoadedEntities} tracks one locked call. It receives entities from the
 * arguments, from {@code HibernateListener} and from {@code RepositoryPostProcessor}.
 * <li>{@code SessionCheck} compares each {@code ManagedEntity} with its copy in
 * {@code StoredEntities}, and decides whether to refresh, to fail or to warn.
 * <li>{@code EntityRefresh} calls Hibernate's refresh.
 * </ol>
 * These classes read Hibernate's mapping model and its loaded state. They never modify
 * that state and never flush a session.
 */
@NullMarked
package io.roster.locks.spring.persistence;

import org.jspecify.annotations.NullMarked;
