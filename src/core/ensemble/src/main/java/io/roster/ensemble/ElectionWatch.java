package io.roster.ensemble;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.roster.ensemble.ElectionRules.Result;
import io.roster.ensemble.SeenElection.Before;
import io.roster.ensemble.SeenElection.Stand;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import io.roster.ensemble.status.MemberStatus.Role;
import org.jspecify.annotations.Nullable;

/**
 * Detects elections by comparing successive status polls of an ensemble. An election has
 * taken place if the leader's epoch is higher than before.
 * <p>
 * ZooKeeper does not report the candidates or their epochs and zxids, so these are
 * inferred from each member's last reported state (see {@link SeenElection}). Several
 * elections between two polls are detected as one. A lower epoch means that the ensemble
 * was rebuilt, in which case the recorded states are discarded.
 * <p>
 * This class is not thread-safe.
 */
public final class ElectionWatch {

	/**
	 * The last reported state of each member, by id.
	 */
	private final Map<Integer, Stand> last = new HashMap<>();

	/**
	 * The members that did not respond while there was no leader.
	 */
	private List<MemberStatus> absent = List.of();

	private @Nullable Before leading;

	/**
	 * Records the result of a status poll and checks it for a new election.
	 * @param status the status that the members reported
	 * @param at the time of the poll, used only for the timestamps in the result
	 * @return the election that has taken place since the previous poll, if any
	 */
	public Optional<SeenElection> observe(EnsembleStatus status, Instant at) {
		Before now = leading(status);
		if (now == null) {
			this.absent = status.members().stream().filter((member) -> !member.answers()).toList();
			return Optional.empty();
		}
		Before before = this.leading;
		Optional<SeenElection> election = Optional.empty();
		if (before != null && now.epoch() > before.epoch()) {
			election = Optional.of(seen(status, now, before, at));
		}
		if (before != null && now.epoch() < before.epoch()) {
			this.last.clear();
		}
		this.leading = now;
		this.absent = List.of();
		status.members().forEach((member) -> remember(member, at));
		return election;
	}

	/**
	 * Returns the leader with the highest epoch, or {@code null} if there is no quorum or
	 * no leader with a known id and epoch.
	 */
	private static @Nullable Before leading(EnsembleStatus status) {
		Before leading = null;
		for (MemberStatus member : status.members()) {
			Integer id = member.id();
			Long epoch = member.epoch();
			boolean leads = status.quorum() && member.role() == Role.LEADER;
			if (!leads || id == null || epoch == null) {
				continue;
			}
			if (leading == null || epoch > leading.epoch()) {
				leading = new Before(epoch, id);
			}
		}
		return leading;
	}

	/**
	 * Stores the member's state if its id, epoch and zxid are all known.
	 */
	private void remember(MemberStatus member, Instant at) {
		if (member.id() != null && member.epoch() != null && member.zxid() != null) {
			this.last.put(member.id(), new Stand(member.id(), member.epoch(), member.zxid(), at));
		}
	}

	/**
	 * Reconstructs an election from the members' last reported states, and checks whether
	 * the {@link ElectionRules} explain the actual winner.
	 */
	private SeenElection seen(EnsembleStatus status, Before now, Before before, Instant at) {
		List<Stand> candidates = candidates(status, now.leader());
		List<ElectionRules.Candidate> known = candidates.stream()
			.flatMap((stand) -> stand.candidate().stream())
			.toList();
		if (known.size() < candidates.size()) {
			String unknown = "Member %d leads epoch %d. The candidates' epochs and zxids are not known in full, because some members had not been polled before."
				.formatted(now.leader(), now.epoch());
			return new SeenElection(now.epoch(), at, now.leader(), status.voters(), before, candidates, false, unknown);
		}
		Result result = ElectionRules.decide(Math.max(status.voters(), known.size()), known);
		boolean explained = Integer.valueOf(now.leader()).equals(result.winner());
		String explanation = result.why();
		if (!explained) {
			explanation = unexplained(now, result);
		}
		return new SeenElection(now.epoch(), at, now.leader(), status.voters(), before, candidates, explained,
				explanation);
	}

	/**
	 * Returns the explanation for a leader that the rules would not have elected.
	 */
	private static String unexplained(Before now, Result result) {
		String expected = "there was no majority";
		if (result.winner() != null) {
			expected = "member " + result.winner() + " was ahead";
		}
		return ("Member %d leads epoch %d, although according to the members' last reports %s: there were writes since then, "
				+ "or not all of these members took part.")
			.formatted(now.leader(), now.epoch(), expected);
	}

	/**
	 * Returns the last reported states of the members that probably took part in the
	 * election. These are the current leader and followers, except those that were
	 * unreachable while there was no leader and so must have joined later. No member is
	 * excluded if the remainder would lack the winner or a majority.
	 */
	private List<Stand> candidates(EnsembleStatus status, int winner) {
		List<Integer> serving = status.members()
			.stream()
			.filter((member) -> member.role() == Role.LEADER || member.role() == Role.FOLLOWER)
			.map(MemberStatus::id)
			.filter((id) -> id != null)
			.sorted()
			.toList();
		List<Integer> late = this.absent.stream().map(MemberStatus::id).filter(Objects::nonNull).toList();
		List<Integer> stood = serving.stream().filter((id) -> !late.contains(id)).toList();
		boolean plausible = stood.contains(winner) && stood.size() * 2 > status.voters();
		List<Integer> candidateIds = plausible ? stood : serving;
		return candidateIds.stream().map((id) -> this.last.getOrDefault(id, new Stand(id, null, null, null))).toList();
	}

}
