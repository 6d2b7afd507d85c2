/**
 * The imported values: those in use, those stored in ZooKeeper, their history and their
 * changes. Begin with {@code ImportedValues}. This package is internal.
 */
@NullMarked
package io.roster.config.spring.values;

import org.jspecify.annotations.NullMarked;
