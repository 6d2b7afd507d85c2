/**
 * Detection of deadlocks between lease owners. Begin with
 * {@link io.roster.locks.deadlock.DeadlockSearch}.
 */
@NullMarked
package io.roster.locks.deadlock;

import org.jspecify.annotations.NullMarked;
