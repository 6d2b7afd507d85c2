/**
 * The {@code roster} command against real servers. Begin with {@code SubcommandsIT},
 * which runs each subcommand in the test's process, and has the tag {@code command}. The
 * classes with the tag {@code installed-command} start a process for each call.
 */
@NullMarked
package io.roster.acceptance.command;

import org.jspecify.annotations.NullMarked;
