package io.roster.config.spring;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * A value that the application has yet to take.
 *
 * @param key where it is stored
 * @param before what stands there if it is refused; {@code null} for nothing
 * @param after what stands there if it is taken; {@code null} for a deletion
 * @param step the transaction. Its changes are taken or refused together
 * @param names the key's property, and all properties whose placeholders lead to it
 * @param literal whether the value is the stored text, which every viewer may read
 */
record Change(ValueAddress key, @Nullable String before, @Nullable String after, long step,
		Set<ConfigurationPropertyName> names, boolean literal) {
}
