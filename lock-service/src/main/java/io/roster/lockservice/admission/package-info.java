/**
 * Decides whether and when an acquire call reaches the lock engine. Who gets a lock is
 * decided in {@code io.roster.locks.lease}. Begin with {@code AcquireAdmission}.
 */
@NullMarked
package io.roster.lockservice.admission;

import org.jspecify.annotations.NullMarked;
