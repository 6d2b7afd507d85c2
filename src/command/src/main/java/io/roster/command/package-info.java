/**
 * The {@code roster} command, for operators and scripts. Begin with
 * {@link io.roster.command.Roster}. Each subcommand is a class that calls the public HTTP
 * API through {@link io.roster.command.api.Api}.
 * <p>
 * A command must start within 300 ms. Each run therefore creates only the requested
 * subcommand and uses {@link java.net.HttpURLConnection}, because Java's newer HTTP
 * client takes another 300 ms to start. That client is used only for PATCH requests and,
 * through the lock client, by {@code roster lock}, which must start its command within
 * 600 ms.
 */
@NullMarked
package io.roster.command;

import org.jspecify.annotations.NullMarked;
