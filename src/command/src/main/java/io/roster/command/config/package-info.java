/**
 * Shows the configuration of applications and its changes, and waits until the instances
 * use a change. Begin with {@code UsageWait}.
 */
@NullMarked
package io.roster.command.config;

import org.jspecify.annotations.NullMarked;
