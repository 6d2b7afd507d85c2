package io.roster.registry.ensemble.members;

import io.roster.ensemble.status.MemberStatus;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A member as the API shows it. What an unreachable one would say is {@code null}.
 *
 * @param id its id
 * @param address its client address
 * @param role leader, follower, observer, standalone or unreachable
 * @param voter whether it has a vote in elections and for writes; false for an observer
 * @param epoch the epoch of its last transaction
 * @param zxid its last transaction, as a decimal number
 * @param version ZooKeeper's version
 * @param connections its open client connections
 * @param latencyMs the average time in milliseconds that its requests took
 * @param answers whether its process answers. An unreachable member that answers has
 * found no leader, or does not tell its role
 * @param state the {@link MemberState}
 */
public record MemberView(@Nullable Integer id, String address, String role, boolean voter, @Nullable Long epoch,
		@Nullable String zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
		boolean answers, @Schema(description = "serving, alone, looking, waiting, down or unknown") String state) {

	static MemberView of(MemberStatus member, String address, MemberState state) {
		Long zxid = member.zxid();
		return new MemberView(member.id(), address, member.role().text(), member.voter(), member.epoch(),
				(zxid != null) ? zxid.toString() : null, member.version(), member.connections(), member.latencyMs(),
				member.answers(), state.text());
	}

}
