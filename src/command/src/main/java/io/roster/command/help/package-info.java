/**
 * The commands that generate the man page and the completion script from the other
 * commands. Begin with {@code ManualCommand}.
 */
@NullMarked
package io.roster.command.help;

import org.jspecify.annotations.NullMarked;
