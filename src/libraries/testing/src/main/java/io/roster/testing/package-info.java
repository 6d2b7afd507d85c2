/**
 * Support for running Roster inside the tests of an application. Begin with
 * {@link io.roster.testing.EmbeddedRoster}.
 */
@NullMarked
package io.roster.testing;

import org.jspecify.annotations.NullMarked;
