/**
 * Makes ZooKeeper's handles. Not for applications.
 */
@NullMarked
package io.roster.coordination.handle;

import org.jspecify.annotations.NullMarked;
