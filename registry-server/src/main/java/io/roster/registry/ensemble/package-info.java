/**
 * The ensemble over HTTP: its members, elections and settings. Begin with
 * {@code EnsembleController}.
 */
@NullMarked
package io.roster.registry.ensemble;

import org.jspecify.annotations.NullMarked;
