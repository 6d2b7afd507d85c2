/**
 * The commands that show and change the configuration of applications, and wait until the
 * instances use a change. Begin with {@code ConfigCommand}.
 */
@NullMarked
package io.roster.command.config;

import org.jspecify.annotations.NullMarked;
