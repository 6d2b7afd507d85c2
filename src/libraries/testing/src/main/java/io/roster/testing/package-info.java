/**
 * Runs Roster in the tests of your own applications:
 * {@link io.roster.testing.EmbeddedRoster}.
 */
@NullMarked
package io.roster.testing;

import org.jspecify.annotations.NullMarked;
