/**
 * The ensemble over HTTP: its members, elections and settings. Begin with
 * {@code EnsembleController}. {@code Diagnosis} decides what is wrong with the members.
 */
@NullMarked
package io.roster.registry.ensemble.members;

import org.jspecify.annotations.NullMarked;
