package io.roster.registry.config;

import java.util.SortedMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.UsageView;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an application.
 */
@Schema(name = "ApplicationConfiguration", description = "The properties of an application.")
record ApplicationView(
		@Schema(description = "Names the content of all configuration", example = "4294967320") String revision,
		@Schema(description = "Whether it may be behind, because the ensemble is away") boolean stale,
		@Schema(description = "How long ago the ensemble was last heard of, in milliseconds",
				example = "12") long ageMs,
		@Schema(example = "bikesvc") String application,
		@Schema(description = "By name") SortedMap<String, PropertyView> properties,
		@Schema(description = "The deleted properties, by name. IN_USE means that an instance has dropped the value") SortedMap<String, UsageView> deleted,
		@Schema(description = "How many running instances import these properties, or do not report",
				example = "3") int instances,
		@Schema(description = "A similar name that instances have, if this one has none",
				example = "bikesvc") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nearest) {
}
