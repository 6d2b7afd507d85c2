package io.roster.registry.ensemble.members;

import java.util.Locale;

import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;

/**
 * What this server knows about a member.
 */
enum MemberState {

	/** The member serves clients in the ensemble. */
	SERVING,

	/** The member serves as a standalone server, although the ensemble has others. */
	ALONE,

	/** The member runs, and has not joined a leader. */
	LOOKING,

	/** The member does not serve, and gives a reason. */
	WAITING,

	/** The member's machine refuses connections to the client port. */
	DOWN,

	/** The member may serve. This server cannot find out. */
	UNKNOWN;

	static MemberState of(MemberStatus member, int members) {
		if (member.isServing()) {
			return (member.role() == Role.STANDALONE && members > 1) ? ALONE : SERVING;
		}
		if (MemberStatus.LOOKING.equals(member.problem())) {
			return (member.reason() != null) ? WAITING : LOOKING;
		}
		return MemberStatus.REFUSING.equals(member.problem()) ? DOWN : UNKNOWN;
	}

	String text() {
		return name().toLowerCase(Locale.ROOT);
	}

}
