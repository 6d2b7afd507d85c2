package io.roster.registry.config.history;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The steps in the history of an application.
 */
@Schema(name = "ConfigurationSteps", description = "The steps of an application and its profiles.")
record StepsView(@Schema(description = "Without a profile", example = "bikesvc") String application,
		@Schema(description = "Whether the data may be out of date, because ZooKeeper is unreachable") boolean stale,
		@Schema(description = "The number of all steps", example = "1") int total,
		@Schema(description = "The latest first") List<Step> steps) {
}
