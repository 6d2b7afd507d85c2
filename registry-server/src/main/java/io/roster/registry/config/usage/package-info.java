/**
 * Which running instances use a value of the configuration. Each instance reports in an
 * ephemeral znode what it has read, and what it does not use. {@code Reports} reads these
 * znodes, and {@code ContextUsage} compares them with the version of a value. The values
 * themselves are not known here. Begin with {@code Usage} and {@code Report}.
 */
@NullMarked
package io.roster.registry.config.usage;

import org.jspecify.annotations.NullMarked;
