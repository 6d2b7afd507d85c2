/**
 * The commands that manage teams and print their settings. Begin with
 * {@code TeamsCommand}.
 */
@NullMarked
package io.roster.command.teams;

import org.jspecify.annotations.NullMarked;
