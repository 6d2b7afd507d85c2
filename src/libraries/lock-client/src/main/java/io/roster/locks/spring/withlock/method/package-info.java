/**
 * Parses and validates a {@code @WithLock} method: its settings, the names of its locks,
 * and what it returns. Begin with {@link LockedMethod}. This package is not intended for
 * use by applications.
 */
@NullMarked
package io.roster.locks.spring.withlock.method;

import org.jspecify.annotations.NullMarked;
