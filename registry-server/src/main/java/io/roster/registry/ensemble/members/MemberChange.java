package io.roster.registry.ensemble.members;

import java.time.Instant;

/**
 * A member has stopped answering, or answers again.
 *
 * @param member its id; {@link #MAJORITY} if the ensemble has lost its quorum, or has one
 * again
 * @param answers whether it answers from then on
 * @param at when this was noticed
 */
public record MemberChange(int member, boolean answers, Instant at) {

	/** Stands for the majority of the members. No member has this id. */
	public static final int MAJORITY = 0;

}
