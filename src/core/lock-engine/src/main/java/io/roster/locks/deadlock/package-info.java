/**
 * Owners who wait for each other. {@link io.roster.locks.deadlock.DeadlockSearch} is the
 * door.
 */
@NullMarked
package io.roster.locks.deadlock;

import org.jspecify.annotations.NullMarked;
