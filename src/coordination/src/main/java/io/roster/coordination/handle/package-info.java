/**
 * Makes ZooKeeper's handles for Roster's own services. Not for applications.
 */
@NullMarked
package io.roster.coordination.handle;

import org.jspecify.annotations.NullMarked;
