/**
 * Tries changed values, and accepts or refuses them. Begin with {@code ConfigState}. This
 * package is internal.
 */
@NullMarked
package io.roster.config.spring.trial;

import org.jspecify.annotations.NullMarked;
