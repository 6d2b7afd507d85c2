package io.roster.registry.config;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A change of a property.
 *
 * @param application the application that the property belongs to
 * @param key the name of the property
 * @param before the previous value, if known
 * @param value the new value, or {@code null} for a deletion
 * @param by the author, or {@code null} if a program other than Roster made the change
 * @param reason the reason for the change, if one was given
 * @param at the time of the change
 */
public record ConfigChange(String application, String key, @Nullable String before, @Nullable String value,
		@Nullable String by, @Nullable String reason, Instant at) {
}
