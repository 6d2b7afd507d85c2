/**
 * Handles bad values that were stored before the application started. Begin with
 * {@code StartCheck}. This package is internal.
 */
@NullMarked
package io.roster.config.spring.startup;

import org.jspecify.annotations.NullMarked;
