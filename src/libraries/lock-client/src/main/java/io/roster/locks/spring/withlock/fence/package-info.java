/**
 * Checks the fencing token, or the age of the snapshot, on the JDBC connections of a
 * transaction. Begin with {@link JdbcFence}. This package is not intended for use by
 * applications.
 */
@NullMarked
package io.roster.locks.spring.withlock.fence;

import org.jspecify.annotations.NullMarked;
