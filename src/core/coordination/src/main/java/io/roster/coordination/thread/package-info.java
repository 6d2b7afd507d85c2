/**
 * Creates Roster's threads. Not intended for use by applications. Begin with
 * {@code DaemonThreads}.
 */
@NullMarked
package io.roster.coordination.thread;

import org.jspecify.annotations.NullMarked;
