package io.roster.registry.ensemble.members;

import java.util.Locale;

import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;

/**
 * The state of a member, as observed by this server.
 */
enum MemberState {

	/** The member serves clients in the ensemble. */
	SERVING,

	/** The member serves as a standalone server, although the ensemble has others. */
	ALONE,

	/**
	 * The member is running but has not joined a leader.
	 */
	LOOKING,

	/**
	 * The member is not serving, and reports the reason.
	 */
	WAITING,

	/** The member's machine refuses connections to the client port. */
	DOWN,

	/**
	 * This server cannot determine whether the member is serving.
	 */
	UNKNOWN;

	/**
	 * Derives the state of a member from its status. A member without a leader is
	 * {@link #WAITING} if it reports a reason, and {@link #LOOKING} otherwise.
	 * @param members the number of members in the ensemble. A standalone server is
	 * {@link #ALONE} if there are several, and {@link #SERVING} otherwise
	 */
	static MemberState of(MemberStatus member, int members) {
		if (member.isServing()) {
			return (member.role() == Role.STANDALONE && members > 1) ? ALONE : SERVING;
		}
		if (MemberStatus.READ_ONLY.equals(member.problem())) {
			return LOOKING;
		}
		if (MemberStatus.LOOKING.equals(member.problem())) {
			return (member.reason() != null) ? WAITING : LOOKING;
		}
		return MemberStatus.REFUSING.equals(member.problem()) ? DOWN : UNKNOWN;
	}

	/**
	 * Returns the name in lower case.
	 */
	String text() {
		return name().toLowerCase(Locale.ROOT);
	}

}
