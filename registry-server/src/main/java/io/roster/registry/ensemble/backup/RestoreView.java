package io.roster.registry.ensemble.backup;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * What a restore has done, or would do.
 *
 * @param lastChange when the newest znode of the backup was written
 * @param znodes how many znodes the backup has
 * @param created what is missing now
 * @param changed what has other data now
 * @param refused what is not restored
 * @param reasons why not, by path
 * @param installations the other installations in the backup
 * @param tokensRaised whether the fencing tokens are raised
 * @param otherEnsemble whether all of another ensemble is restored
 */
record RestoreView(@Schema(description = "When the newest znode of the backup was written") Instant lastChange,
		@Schema(description = "How many znodes the backup has", example = "1234") int znodes,
		@Schema(description = "Znodes that were missing") Some created,
		@Schema(description = "Znodes that had other data, which is lost") Some changed,
		@Schema(description = "Znodes that are not restored") Some refused,
		@Schema(description = "For each listed path in refused, the reason",
				example = "{}") Map<String, String> reasons,
		@Schema(description = "The paths of other installations of Roster. Their own servers restore them.",
				example = "[]") List<String> installations,
		@Schema(description = "Whether the fencing tokens are raised", example = "true") boolean tokensRaised,
		@Schema(description = "Whether all of another ensemble is restored.",
				example = "false") boolean otherEnsemble) {

	/**
	 * Some znodes.
	 *
	 * @param count how many
	 * @param paths the first hundred of them, or all
	 */
	@Schema(name = "RestoredZnodes")
	record Some(@Schema(example = "1") int count, @Schema(description = "The first 100 paths, or all",
			example = "[\"/config/bikesvc/ride.price\"]") List<String> paths) {
	}

}
