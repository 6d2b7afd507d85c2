package io.roster.registry.ensemble.members;

import java.time.Instant;

/**
 * A change in the availability of a member, which has either stopped or resumed
 * responding.
 *
 * @param member the id of the member, or {@link #MAJORITY} if the ensemble has lost or
 * regained its quorum
 * @param answers whether the member responds after the change
 * @param at the time at which the change was detected
 */
public record MemberChange(int member, boolean answers, Instant at) {

	/**
	 * The id that represents the quorum as a whole. No member has this id.
	 */
	public static final int MAJORITY = 0;

}
