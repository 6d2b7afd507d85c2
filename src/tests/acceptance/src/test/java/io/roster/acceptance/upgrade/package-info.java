/**
 * Tests a rolling upgrade from each release to this build, and back, under load:
 * {@code ./mvnw -Dsuite=upgrade}.
 */
@NullMarked
package io.roster.acceptance.upgrade;

import org.jspecify.annotations.NullMarked;
