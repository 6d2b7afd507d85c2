package io.roster.registry.config.usage;

import org.jspecify.annotations.Nullable;

/**
 * A value or a deletion that running instances refuse.
 *
 * @param application the application that the property belongs to
 * @param key the name of the property
 * @param instances the number of instances that refuse the change
 * @param reason the reason that one of these instances reports
 */
public record RefusedValue(String application, String key, int instances, @Nullable ReportedReason reason) {
}
