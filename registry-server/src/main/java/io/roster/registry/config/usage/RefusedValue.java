package io.roster.registry.config.usage;

import org.jspecify.annotations.Nullable;

/**
 * A value, or a deletion, that running instances refuse.
 *
 * @param application whose property
 * @param key the name of the property
 * @param instances how many instances refuse it
 * @param reason the reason of one of them
 */
public record RefusedValue(String application, String key, int instances, @Nullable String reason) {
}
