/**
 * Tests without a server.
 */
@NullMarked
package io.roster.registry.config.file;

import org.jspecify.annotations.NullMarked;
