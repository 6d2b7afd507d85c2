/**
 * Determines which running instances use a configuration value. Each instance reports in
 * an ephemeral znode which values it has read, and which of them it does not use.
 * {@code Reports} reads these znodes, and {@code ContextUsage} compares them with the
 * version of a value. This package has no access to the values themselves. Begin with
 * {@code Usage} and {@code Report}.
 */
@NullMarked
package io.roster.registry.config.usage;

import org.jspecify.annotations.NullMarked;
