package io.roster.ensemble;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * An election that was detected by polling the members. The winner and the epoch are
 * certain, because the leader reports them. The candidates' epochs and zxids are inferred
 * from their last reports before the election.
 *
 * @param epoch the epoch that began with the election
 * @param at the time at which the election was detected
 * @param winner the id of the new leader
 * @param voters the number of voting members
 * @param before the last leader that was observed before the election
 * @param candidates the members that probably took part, ordered by id
 * @param explained whether applying the {@link ElectionRules} to these candidates yields
 * the actual winner
 * @param why a sentence that explains the result, or why the result cannot be explained
 */
public record SeenElection(long epoch, Instant at, int winner, int voters, LeaderTerm before,
		List<CandidateState> candidates, boolean explained, String why) {

	public SeenElection {
		candidates = List.copyOf(candidates);
	}

	/**
	 * A leader and the epoch in which it led.
	 *
	 * @param epoch the epoch
	 * @param leader the leader's id
	 */
	public record LeaderTerm(long epoch, int leader) {
	}

	/**
	 * The last state that a candidate reported before the election. All components except
	 * the id are {@code null} if no report was received.
	 *
	 * @param id the member's id
	 * @param epoch the epoch in which the member served
	 * @param zxid the id of the member's last transaction
	 * @param surveyedAt the time of the report
	 */
	public record CandidateState(int id, @Nullable Long epoch, @Nullable Long zxid, @Nullable Instant surveyedAt) {

		/**
		 * Converts this state to a candidate, or returns empty if the epoch or the zxid
		 * is unknown.
		 */
		Optional<ElectionRules.Candidate> toCandidate() {
			if (this.epoch == null || this.zxid == null) {
				return Optional.empty();
			}
			return Optional.of(new ElectionRules.Candidate(this.id, this.epoch, this.zxid));
		}

	}

}
