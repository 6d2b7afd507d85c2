/**
 * The command that lists past events. Begin with {@code EventsCommand}.
 */
@NullMarked
package io.roster.command.events;

import org.jspecify.annotations.NullMarked;
