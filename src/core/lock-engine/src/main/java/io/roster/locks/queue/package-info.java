/**
 * The immutable model of the lock queues, with their holders and waiters. The model uses
 * no clock, threads or I/O. Begin with {@link io.roster.locks.queue.Queues}.
 */
@NullMarked
package io.roster.locks.queue;

import org.jspecify.annotations.NullMarked;
