/**
 * The ensemble as the locks need it. {@link io.roster.locks.store.LockStore} is the door.
 * Paths, data and transactions live in here, and no leases.
 */
@NullMarked
package io.roster.locks.store;

import org.jspecify.annotations.NullMarked;
