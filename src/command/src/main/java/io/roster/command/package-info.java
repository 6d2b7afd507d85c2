/**
 * The command {@code roster}, for operators and scripts. Begin with
 * {@link io.roster.command.Roster}. Each subcommand is a class that calls the public HTTP
 * API by {@link io.roster.command.api.Api}.
 * <p>
 * A command must start within 300 ms. So a run makes only the subcommand that was asked
 * for, and calls by {@link java.net.HttpURLConnection}: Java's newer HTTP client needs
 * 300 ms more. Only {@code roster lock} uses that client, through the lock client, and
 * must start its command within 600 ms.
 */
@NullMarked
package io.roster.command;

import org.jspecify.annotations.NullMarked;
