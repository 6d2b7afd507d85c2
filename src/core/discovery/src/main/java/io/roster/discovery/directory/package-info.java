/**
 * The lists of the instances of all services.
 * {@link io.roster.discovery.directory.Directory} is the way in.
 * <p>
 * A change is made under one lock. A listener runs outside of it, on the thread that
 * brought the event, one event at a time.
 */
@NullMarked
package io.roster.discovery.directory;

import org.jspecify.annotations.NullMarked;
