/**
 * The base class of all subcommands, and their access to the global options. Begin with
 * {@code Subcommand}.
 */
@NullMarked
package io.roster.command.subcommand;

import org.jspecify.annotations.NullMarked;
