/**
 * Compares an application with and without Roster's jars. Begin with
 * {@code FootprintTests}.
 */
@NullMarked
package io.roster.footprint;

import org.jspecify.annotations.NullMarked;
