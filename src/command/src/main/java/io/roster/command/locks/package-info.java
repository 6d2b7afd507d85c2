/**
 * The commands that run a job under a lock, list locks and scheduled tasks, and revoke
 * leases. Begin with {@code LockCommand}.
 */
@NullMarked
package io.roster.command.locks;

import org.jspecify.annotations.NullMarked;
