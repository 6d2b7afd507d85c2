package io.roster.registry.config;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The list of applications that have stored configuration.
 */
@Schema(name = "ConfiguredApplications", description = "Whose configuration there is.")
record ApplicationsView(
		@Schema(description = "Names the content of all configuration", example = "4294967320") String revision,
		@Schema(description = "Whether it may be behind, because the ensemble is away") boolean stale,
		@Schema(description = "How long ago the ensemble was last heard of, in milliseconds",
				example = "12") long ageMs,
		@Schema(description = "Those with properties, by name") List<Application> applications, RefusalsView refused,
		@Schema(description = "The application that was selected, if any") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ApplicationView selected) {

	/**
	 * An application and the number of its stored properties.
	 */
	@Schema(name = "ConfiguredApplication",
			description = "An application, 'application' for all, or one with a profile.")
	record Application(@Schema(example = "bikesvc") String name,
			@Schema(description = "How many it has", example = "1") int properties) {
	}

}
