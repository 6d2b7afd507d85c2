/**
 * Tells listeners how the queues change. {@link io.roster.locks.watch.QueueWatches} is
 * the door.
 */
@NullMarked
package io.roster.locks.watch;

import org.jspecify.annotations.NullMarked;
