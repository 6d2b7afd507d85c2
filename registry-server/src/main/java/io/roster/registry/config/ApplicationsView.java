package io.roster.registry.config;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.MissedValuesView;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The list of applications that have stored configuration.
 */
@Schema(name = "ConfiguredApplications", description = "The applications that have stored configuration.")
record ApplicationsView(
		@Schema(description = "The revision of the whole configuration", example = "4294967320") String revision,
		@Schema(description = "Whether the data may be out of date, because ZooKeeper is unreachable") boolean stale,
		@Schema(description = "The time since the last contact with ZooKeeper, in milliseconds",
				example = "12") long ageMs,
		@Schema(description = "The applications with properties, by name") List<Application> applications,
		RefusalsView refused, MissedValuesView missed,
		@Schema(description = "The application that was selected, if any") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ApplicationView selected,
		@Schema(description = "The result of the search, if any") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FoundProperties found)
		implements
			Maskable {

	@Override
	public ApplicationsView maskedFor(SecretAccess access) {
		return new ApplicationsView(this.revision, this.stale, this.ageMs, this.applications,
				this.refused.maskedFor(access), this.missed,
				(this.selected != null) ? this.selected.maskedFor(access) : null,
				(this.found != null) ? this.found.maskedFor(access) : null);
	}

	/**
	 * An application and the number of its stored properties.
	 */
	@Schema(name = "ConfiguredApplication",
			description = "An application, 'application' for all, or one with a profile.")
	record Application(@Schema(example = "bikesvc") String name,
			@Schema(description = "The number of properties", example = "1") int properties) {
	}

}
