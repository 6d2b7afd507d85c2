package io.roster.registry.config;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A change of a property.
 *
 * @param application whose property
 * @param key the name of the property
 * @param before the value before, if it is known
 * @param value the value, {@code null} for a deletion
 * @param by who wrote it, {@code null} for another program than Roster
 * @param reason why, if a reason was given
 * @param at when
 */
public record ConfigChange(String application, String key, @Nullable String before, @Nullable String value,
		@Nullable String by, @Nullable String reason, Instant at) {
}
