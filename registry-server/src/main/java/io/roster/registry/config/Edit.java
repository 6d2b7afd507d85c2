package io.roster.registry.config;

import org.jspecify.annotations.Nullable;

/**
 * What is to happen to one property.
 *
 * @param key the property
 * @param value its new value, {@code null} to delete the property
 * @param condition the version on which this was decided
 */
record Edit(PropertyKey key, @Nullable String value, Precondition condition) {
}
