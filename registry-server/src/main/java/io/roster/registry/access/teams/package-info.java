/**
 * The teams that share an ensemble. {@code Teams} gives each team its own znode. This
 * server visits the znodes below it only to remove the team, or to check and change their
 * ACLs during a password replacement.
 */
@NullMarked
package io.roster.registry.access.teams;

import org.jspecify.annotations.NullMarked;
