/**
 * Provides the locks for the console. The registry server fetches them from the lock
 * service with the credentials of the console user. Begin with
 * {@code LockServiceController}.
 */
@NullMarked
package io.roster.registry.console.locks;

import org.jspecify.annotations.NullMarked;
