/**
 * Tests that this build opens the stored data of every release, runs the programs of the
 * last release, and replaces that release under load: {@code ./mvnw -Dsuite=upgrade}.
 */
@NullMarked
package io.roster.acceptance.upgrade;

import org.jspecify.annotations.NullMarked;
