/**
 * Writes the snapshot files of instances and of configuration. Not intended for use by
 * applications. Begin with {@code AtomicFile}.
 */
@NullMarked
package io.roster.discovery.file;

import org.jspecify.annotations.NullMarked;
