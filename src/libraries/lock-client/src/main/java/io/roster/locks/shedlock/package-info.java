/**
 * A ShedLock {@code LockProvider} that uses the lock service. A scheduled task then runs
 * on one machine at a time. This package needs {@code shedlock-core}, and must not depend
 * on Spring. Begin with {@code RosterLockProvider}.
 */
@NullMarked
package io.roster.locks.shedlock;

import org.jspecify.annotations.NullMarked;
