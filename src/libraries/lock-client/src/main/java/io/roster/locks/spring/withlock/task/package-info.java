/**
 * Lets one instance run each occurrence of a scheduled {@code @WithLock} method. Begin
 * with {@link Occurrence}. This package is not intended for use by applications.
 */
@NullMarked
package io.roster.locks.spring.withlock.task;

import org.jspecify.annotations.NullMarked;
