package io.roster.registry.ensemble.members;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.ensemble.SeenElection;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of an election, which is also the format in which it is stored
 * for all replicas.
 */
@Schema(name = "Election",
		description = "An election, detected by polling the members, because "
				+ "ZooKeeper does not report the candidates.")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record ElectionView(@Schema(description = "The epoch that began with the election", example = "2") long epoch,
		@Schema(description = "When it was noticed, at most a survey and its interval after it took place") Instant at,
		@Schema(description = "The member that reports itself as the leader of the epoch", example = "2") int winner,
		@Schema(description = "How many members have a vote", example = "3") int voters,
		@Schema(description = "The previous leader. The leaders of any epochs in between were not observed") Before before,
		@Schema(description = "The candidates, inferred from the last status of each member before the election") List<Stand> candidates,
		@Schema(description = "Whether the greatest epoch, then zxid, then id of these candidates is the winner's") boolean explained,
		@Schema(description = "The sentence that explains it, or says why it cannot be explained",
				example = "Member 2 leads, because its id is the greatest of those with the greatest epoch, 1, and the "
						+ "greatest zxid, 4294967311; 2 of 3 members are a strict majority.") String why) {

	static ElectionView of(SeenElection election) {
		return new ElectionView(election.epoch(), election.at(), election.winner(), election.voters(),
				new Before(election.before().epoch(), election.before().leader()),
				election.candidates().stream().map(Stand::of).toList(), election.explained(), election.why());
	}

	/**
	 * The leader and the epoch before the election.
	 */
	@Schema(name = "LedBefore", description = "The previous leader and its epoch.")
	public record Before(@Schema(example = "1") long epoch, @Schema(example = "3") int leader) {
	}

	/**
	 * A candidate, with its last known epoch and zxid before the election.
	 */
	@Schema(name = "Stood", description = "A candidate, with its last known epoch and zxid.")
	@JsonInclude(JsonInclude.Include.ALWAYS)
	public record Stand(@Schema(example = "2") int id,
			@Schema(description = "null if the member never responded", example = "1") @Nullable Long epoch,
			@Schema(description = "null if the member never responded", example = "4294967311") @Nullable String zxid,
			@Schema(description = "When the member reported these values") @Nullable Instant surveyedAt) {

		static Stand of(SeenElection.CandidateState stand) {
			Long zxid = stand.zxid();
			String zxidText = (zxid != null) ? Long.toUnsignedString(zxid) : null;
			return new Stand(stand.id(), stand.epoch(), zxidText, stand.surveyedAt());
		}

	}

}
