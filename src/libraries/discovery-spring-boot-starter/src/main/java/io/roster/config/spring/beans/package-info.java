/**
 * Finds out how beans read properties, copies beans for a trial, and applies accepted
 * changes to them. Begin with {@code BeanUses}. {@code OldCopies} finds the singletons
 * that have copied a value. This package is internal.
 */
@NullMarked
package io.roster.config.spring.beans;

import org.jspecify.annotations.NullMarked;
