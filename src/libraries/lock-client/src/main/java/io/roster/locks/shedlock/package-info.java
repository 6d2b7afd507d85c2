/**
 * A ShedLock {@code LockProvider} backed by the lock service, which lets a scheduled task
 * run on only one machine at a time. This package requires {@code shedlock-core} and must
 * not depend on Spring. Begin with {@code RosterLockProvider}.
 */
@NullMarked
package io.roster.locks.shedlock;

import org.jspecify.annotations.NullMarked;
