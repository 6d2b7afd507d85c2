package io.roster.registry.ensemble.znode;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The result of a znode search.
 */
@Schema(name = "FoundZnodes", description = "The result of a search.")
record FoundZnodes(
		@Schema(description = "The paths, those near the top first",
				example = "[\"/teams/billing\"]") List<String> paths,
		@Schema(description = "The number of znodes that were searched", example = "12") int searched,
		@Schema(description = "Whether all znodes were searched, and all results are here") boolean complete) {
}
