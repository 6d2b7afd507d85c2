package io.roster.registry.ensemble.members;

import io.roster.ensemble.status.MemberStatus.Role;
import org.jspecify.annotations.Nullable;

/**
 * The report that a server publishes about its embedded member.
 *
 * @param role the member's role
 * @param epoch the epoch in which the member has this role
 * @param lowDisk the member's disk if it is nearly full, otherwise {@code null}
 */
record MemberReport(@Nullable Role role, @Nullable Long epoch, @Nullable LowDisk lowDisk) {
}
