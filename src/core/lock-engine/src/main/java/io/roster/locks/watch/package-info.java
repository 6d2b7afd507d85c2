/**
 * Notification of listeners about changes to the lock queues. Begin with
 * {@link io.roster.locks.watch.QueueWatches}.
 */
@NullMarked
package io.roster.locks.watch;

import org.jspecify.annotations.NullMarked;
