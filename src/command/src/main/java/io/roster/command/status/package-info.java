/**
 * The commands that check an installation, and the sections of their reports. Begin with
 * {@code StatusCommand}.
 */
@NullMarked
package io.roster.command.status;

import org.jspecify.annotations.NullMarked;
