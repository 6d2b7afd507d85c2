/**
 * Runs the job of {@code roster lock}, and ends its processes when the lock is lost.
 * Begin with {@code GuardedProcess}.
 */
@NullMarked
package io.roster.command.job;

import org.jspecify.annotations.NullMarked;
