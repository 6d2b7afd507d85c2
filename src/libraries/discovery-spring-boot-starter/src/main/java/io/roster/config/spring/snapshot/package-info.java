/**
 * Saves the stored values that an instance uses in {@code roster.config.snapshot-file},
 * for a start while ZooKeeper does not answer, or has lost its data. This package is
 * internal. Begin with {@code ValuesFile}.
 */
@NullMarked
package io.roster.config.spring.snapshot;

import org.jspecify.annotations.NullMarked;
