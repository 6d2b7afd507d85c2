/**
 * The HTTP API for the members, elections and settings of the ensemble. Begin with
 * {@code EnsembleController}. {@code Diagnosis} determines the problems of the members.
 */
@NullMarked
package io.roster.registry.ensemble.members;

import org.jspecify.annotations.NullMarked;
