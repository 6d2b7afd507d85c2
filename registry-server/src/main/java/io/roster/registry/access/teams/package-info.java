/**
 * The teams that share an ensemble. {@code Teams} gives each team its own znode. This
 * server reads nothing below that znode until it removes the team.
 */
@NullMarked
package io.roster.registry.access.teams;

import org.jspecify.annotations.NullMarked;
