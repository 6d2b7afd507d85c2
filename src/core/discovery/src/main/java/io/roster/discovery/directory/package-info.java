/**
 * The in-memory instance lists of all services. The entry point is
 * {@link io.roster.discovery.directory.Directory}.
 * <p>
 * Changes are applied under a single lock. Listeners are called outside of that lock, one
 * event at a time, on the thread that reported the event.
 */
@NullMarked
package io.roster.discovery.directory;

import org.jspecify.annotations.NullMarked;
