/**
 * Tests without a server.
 */
@NullMarked
package io.roster.registry.config.usage;

import org.jspecify.annotations.NullMarked;
