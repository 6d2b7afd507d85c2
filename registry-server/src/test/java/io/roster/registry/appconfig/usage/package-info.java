/**
 * Tests without a server.
 */
@NullMarked
package io.roster.registry.appconfig.usage;

import org.jspecify.annotations.NullMarked;
