package io.roster.registry.ensemble.members;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.roster.ensemble.status.MemberStatus.Role;
import org.jspecify.annotations.Nullable;

/**
 * The report that a server publishes about its embedded member.
 *
 * @param role the member's role
 * @param epoch the epoch in which the member has this role
 * @param lowDisk the member's disk if it is nearly full, otherwise {@code null}
 * @param blockedPorts the quorum ports that the member cannot reach, by the id of their
 * member
 */
record MemberReport(@Nullable Role role, @Nullable Long epoch, @Nullable LowDisk lowDisk,
		Map<Integer, Integer> blockedPorts) {

	MemberReport {
		Objects.requireNonNull(blockedPorts);
	}

	/** Returns the quorum port of the given member if it is reported as blocked. */
	Optional<Integer> blockedPort(int member) {
		return Optional.ofNullable(this.blockedPorts.get(member));
	}

}
