package io.roster.registry.ensemble.backup;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The result of a restore, or the expected result in the case of a dry run.
 *
 * @param lastChange the time at which the newest znode of the backup was written
 * @param znodes the number of znodes in the backup
 * @param created the znodes that were missing
 * @param changed the znodes whose data differed from the backup
 * @param deleted the znodes that a restored list did not have in the backup
 * @param refused the znodes that could not be restored
 * @param reasons the reason for each listed refusal, by path
 * @param split the applications whose values do not fit into one transaction
 * @param installations the paths of the other installations in the backup
 * @param leftOut the existing trees of other programs, which are not restored
 * @param tokensRaised whether the fencing tokens were raised
 * @param otherEnsemble whether this is a full restore of a backup from a different
 * ensemble
 * @param logGap whether writes are missing from a member's archive
 * @param fingerprint a hash of all created, changed and deleted paths
 */
record RestoreView(@Schema(description = "When the newest znode of the backup was written") Instant lastChange,
		@Schema(description = "How many znodes the backup has", example = "1234") int znodes,
		@Schema(description = "Znodes that were missing") Some created,
		@Schema(description = "Znodes that had other data, which is lost") Some changed,
		@Schema(description = "Znodes that a restored list did not have in the backup. Their data is lost.") Some deleted,
		@Schema(description = "Znodes that are not restored") Some refused,
		@Schema(description = "For each listed path in refused, the reason",
				example = "{}") Map<String, String> reasons,
		@Schema(description = "A warning: the values of these applications do not fit into one transaction.",
				example = "[]") List<String> split,
		@Schema(description = "The paths of other installations of Roster. Their own servers restore them.",
				example = "[]") List<String> installations,
		@Schema(description = "The existing trees of other programs in a shared ensemble. To restore one, name its path.",
				example = "[]") List<String> leftOut,
		@Schema(description = "Whether the fencing tokens are raised", example = "true") boolean tokensRaised,
		@Schema(description = "Whether all of another ensemble is restored.", example = "false") boolean otherEnsemble,
		@Schema(description = "A warning: the log of a member's archive has a gap, whose writes are not restored.",
				example = "false") boolean logGap,
		@Schema(description = "Stands for the paths in created, changed and deleted. Send that of a dry run with the restore.",
				example = "5d41402abc4b2a76b9719d911017c592") String fingerprint) {

	RestoreView withLogGap() {
		return new RestoreView(this.lastChange, this.znodes, this.created, this.changed, this.deleted, this.refused,
				this.reasons, this.split, this.installations, this.leftOut, this.tokensRaised, this.otherEnsemble, true,
				this.fingerprint);
	}

	/**
	 * A possibly truncated list of znodes.
	 *
	 * @param count the total number of znodes
	 * @param paths the first 100 paths, or all paths if requested
	 */
	@Schema(name = "RestoredZnodes")
	record Some(@Schema(example = "1") int count, @Schema(description = "The first 100 paths, or all",
			example = "[\"/config/bikesvc/ride.price\"]") List<String> paths) {
	}

}
