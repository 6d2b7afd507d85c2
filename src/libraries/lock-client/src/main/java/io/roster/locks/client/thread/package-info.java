/**
 * The threads of the lock client, which have the application's class loader and end when
 * they are no longer needed. Begin with {@code DaemonThreads}. This package is internal.
 */
@NullMarked
package io.roster.locks.client.thread;

import org.jspecify.annotations.NullMarked;
