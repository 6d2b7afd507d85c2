package io.roster.ensemble;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The rules by which ZooKeeper elects its leader. The candidate with the highest epoch
 * wins. Ties are broken by the highest zxid, and then by the highest id.
 * <p>
 * No leader is elected unless the candidates form a strict majority of the voting
 * members. Exactly half is not enough. See ZooKeeper's
 * {@code FastLeaderElection.totalOrderPredicate} and {@code QuorumMaj}.
 */
public final class ElectionRules {

	private static final Comparator<Candidate> BY_EPOCH = Comparator.comparingLong(Candidate::epoch);

	private static final Comparator<Candidate> BY_ZXID = Comparator.comparing(Candidate::zxid, Long::compareUnsigned);

	private static final Comparator<Candidate> ORDER = BY_EPOCH.thenComparing(BY_ZXID).thenComparingInt(Candidate::id);

	private ElectionRules() {
	}

	/**
	 * Determines the result of an election.
	 * @param members the number of voting members in the ensemble, at least 1
	 * @param candidates the members that take part
	 * @return the winner, if any, with an explanation
	 * @throws IllegalArgumentException if there is no member, if there are more
	 * candidates than members, or if two candidates have the same id
	 */
	public static Result decide(int members, List<Candidate> candidates) {
		validateCandidates(members, candidates);
		int majority = members / 2 + 1;
		if (candidates.size() < majority) {
			return new Result(null, false, "%d of %d members take part, and a strict majority is %d: nobody leads."
				.formatted(candidates.size(), members, majority));
		}
		Candidate winner = candidates.stream().max(ORDER).orElseThrow();
		return new Result(winner.id(), true, "Member %d leads, because %s; %d of %d members are a strict majority."
			.formatted(winner.id(), explainWin(winner, candidates), candidates.size(), members));
	}

	private static void validateCandidates(int members, List<Candidate> candidates) {
		Set<Integer> ids = new HashSet<>();
		for (Candidate candidate : candidates) {
			if (!ids.add(candidate.id())) {
				throw new IllegalArgumentException("two candidates have the id " + candidate.id());
			}
		}
		if (members < 1 || candidates.size() > members) {
			throw new IllegalArgumentException(
					"there are %d candidates among %d members".formatted(candidates.size(), members));
		}
	}

	private static String explainWin(Candidate winner, List<Candidate> candidates) {
		if (candidates.size() == 1) {
			return "nobody else takes part";
		}
		if (countTiedWith(winner, candidates, BY_EPOCH) == 1) {
			return "its epoch %d is the greatest".formatted(winner.epoch());
		}
		if (countTiedWith(winner, candidates, BY_EPOCH.thenComparing(BY_ZXID)) == 1) {
			return "its zxid %s is the greatest of those with the greatest epoch, %d"
				.formatted(Long.toUnsignedString(winner.zxid()), winner.epoch());
		}
		return "its id is the greatest of those with the greatest epoch, %d, and the greatest zxid, %s"
			.formatted(winner.epoch(), Long.toUnsignedString(winner.zxid()));
	}

	private static long countTiedWith(Candidate winner, List<Candidate> candidates, Comparator<Candidate> order) {
		return candidates.stream().filter((candidate) -> order.compare(candidate, winner) == 0).count();
	}

	/**
	 * A member that takes part in an election.
	 *
	 * @param id its server id, as in {@code server.N}
	 * @param epoch the last epoch that it has accepted
	 * @param zxid the last transaction in its log
	 */
	public record Candidate(int id, long epoch, long zxid) {
	}

	/**
	 * The result of an election.
	 *
	 * @param winner the id of the leader, or {@code null} if there is no quorum
	 * @param quorum whether a strict majority takes part
	 * @param why a sentence that explains the result
	 */
	public record Result(@Nullable Integer winner, boolean quorum, String why) {
	}

}
