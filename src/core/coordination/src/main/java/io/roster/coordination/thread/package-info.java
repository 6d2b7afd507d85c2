/**
 * Makes Roster's threads. Not for applications. Begin with {@code DaemonThreads}.
 */
@NullMarked
package io.roster.coordination.thread;

import org.jspecify.annotations.NullMarked;
