/**
 * What runs behind {@code @WithLock}. Applications do not use this package. The
 * auto-configuration passes the annotation's type in, so the dependency has one
 * direction.
 * <ol>
 * <li>{@code WithLockPostProcessor} checks each {@code LockedMethod} at the start.
 * <li>{@code DueTimeScheduler} gives a task its {@code Occurrence}, to claim it.
 * <li>{@code LockInterceptor} makes a {@code LockedCall}, which acquires the locks.
 * <li>{@code TransactionHolds} gives the locks to each {@code OpenTransaction}, and
 * checks the {@code LoadedEntities}.
 * </ol>
 */
@NullMarked
package io.roster.locks.spring.withlock;

import org.jspecify.annotations.NullMarked;
