/**
 * The locks in the console. The registry server asks the lock service for them, with the
 * credentials of the reader. Begin with {@code LockServiceController}.
 */
@NullMarked
package io.roster.registry.console.locks;

import org.jspecify.annotations.NullMarked;
