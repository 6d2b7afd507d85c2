package io.roster.registry.access.teams;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A team as the API shows it, with its usage and quota.
 */
@Schema(name = "Team", description = "A team. ZooKeeper counts znodes and bytes only for a team with a quota.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record TeamView(@Schema(description = "The name of the team.", example = "team-a") String name,
		@Schema(description = "The znode of the team.", example = "/team-a") String path,
		@Schema(description = "Differs for each added team that has had this name.",
				example = "1000002a") @Nullable String id,
		@Schema(description = "ADDED: over HTTP. CONFIGURED: in roster.zookeeper.teams. REMOVING: the removal has "
				+ "not ended.", example = "ADDED") State state,
		@Schema(description = "Present while old and new passwords are valid.",
				example = "true") @Nullable Boolean replacingPasswords,
		@Schema(description = "The number of its znodes.", example = "120") @Nullable Long znodes,
		@Schema(description = "The quota of znodes.", example = "100000") @Nullable Long maxZnodes,
		@Schema(description = "The bytes of its data.", example = "48000") @Nullable Long bytes,
		@Schema(description = "The quota of data in bytes.", example = "100000000") @Nullable Long maxBytes) {

	enum State {

		ADDED, CONFIGURED, REMOVING

	}

	/**
	 * The response body that lists all teams.
	 */
	@Schema(name = "Teams", description = "The teams of the ensemble.")
	record All(@Schema(description = "The teams, in the order of their names.") List<TeamView> teams) {
	}

}
