/**
 * The calls that scheduled tasks make to the lock service: claims, the lease for
 * {@code keepAtLeast}, the records of runs, and the poll for requested runs. This package
 * must not depend on Spring, and is not intended for use by applications.
 */
@NullMarked
package io.roster.locks.client.task;

import org.jspecify.annotations.NullMarked;
