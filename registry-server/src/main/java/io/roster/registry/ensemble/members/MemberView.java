package io.roster.registry.ensemble.members;

import java.util.Objects;

import io.roster.ensemble.status.MemberStatus;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of a member. The values that the member itself reports are
 * {@code null} if it is unreachable.
 *
 * @param id the id of the member
 * @param address the client address
 * @param role leader, follower, observer, standalone or unreachable
 * @param voter whether the member votes in elections and on writes, which an observer
 * does not
 * @param epoch the epoch of the last transaction
 * @param zxid the id of the last transaction, as a decimal number
 * @param version the ZooKeeper version
 * @param connections the number of open client connections
 * @param latencyMs the average request latency in milliseconds
 * @param answers whether the member's process responds. A member that responds but has
 * the role unreachable has found no leader, or does not report its role
 * @param state the {@link MemberState}
 */
public record MemberView(@Nullable Integer id, String address, String role, boolean voter, @Nullable Long epoch,
		@Nullable String zxid, @Nullable String version, @Nullable Integer connections, @Nullable Double latencyMs,
		boolean answers, @Schema(description = "serving, alone, looking, waiting, down or unknown") String state) {

	static MemberView of(MemberStatus member, String address, MemberState state) {
		String zxid = Objects.toString(member.zxid(), null);
		return new MemberView(member.id(), address, member.role().text(), member.voter(), member.epoch(), zxid,
				member.version(), member.connections(), member.latencyMs(), member.answers(), state.text());
	}

}
