package io.roster.config.spring.values;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * A change of one value that the application has not applied yet.
 *
 * @param key the address of the value
 * @param before the value that remains if the change is refused, or {@code null} if there
 * is none
 * @param after the value if the change is accepted, or {@code null} for a deletion
 * @param zxid the id of the ZooKeeper transaction. The changes of one transaction are
 * accepted or refused together
 * @param names the key's property, and all properties that refer to it through
 * placeholders
 * @param literal whether the value is identical to the stored text, which every viewer
 * may read
 */
public record PropertyChange(ValueAddress key, @Nullable String before, @Nullable String after, long zxid,
		Set<ConfigurationPropertyName> names, boolean literal) {
}
