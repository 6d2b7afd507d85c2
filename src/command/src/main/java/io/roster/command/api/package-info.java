/**
 * Calls the HTTP API for the subcommands: finds a server, sends the credentials, and
 * reads the answers. Begin with {@code Api}.
 */
@NullMarked
package io.roster.command.api;

import org.jspecify.annotations.NullMarked;
