/**
 * The commands that list hosts, list services with their callers, drain instances and
 * hosts, and set the shares of lanes. Begin with {@code ServicesCommand}.
 */
@NullMarked
package io.roster.command.services;

import org.jspecify.annotations.NullMarked;
