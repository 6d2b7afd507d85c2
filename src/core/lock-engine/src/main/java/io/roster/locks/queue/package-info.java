/**
 * Who stands where in the queues: immutable, without a clock, a thread or I/O.
 * {@link io.roster.locks.queue.Queues} is the door.
 */
@NullMarked
package io.roster.locks.queue;

import org.jspecify.annotations.NullMarked;
