/**
 * Tests without a server.
 */
@NullMarked
package io.roster.registry.appconfig.file;

import org.jspecify.annotations.NullMarked;
