package io.roster.registry.config;

import org.jspecify.annotations.Nullable;

/**
 * A request to write or delete one property.
 *
 * @param key the property
 * @param value the new value, or {@code null} to delete the property
 * @param condition the precondition that the current version must meet
 */
public record Edit(PropertyKey key, @Nullable String value, Precondition condition) {
}
