package io.roster.registry.config;

import java.util.SortedMap;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.UsageView;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of an application.
 */
@Schema(name = "ApplicationConfiguration", description = "The properties of an application.")
record ApplicationView(
		@Schema(description = "The revision of the whole configuration", example = "4294967320") String revision,
		@Schema(description = "Whether the data may be out of date, because ZooKeeper is unreachable") boolean stale,
		@Schema(description = "The time since the last contact with ZooKeeper, in milliseconds",
				example = "12") long ageMs,
		@Schema(example = "bikesvc") String application,
		@Schema(description = "By name") SortedMap<String, PropertyView> properties,
		@Schema(description = "The version of each list, by its name. It changes with each element",
				example = "{\"routes\": \"" + ListVersion.EXAMPLE + "\"}") SortedMap<String, String> lists,
		@Schema(description = "The deleted properties, by name. IN_USE means that an instance has dropped the value") SortedMap<String, UsageView> deleted,
		@Schema(description = "How many running instances import these properties, or do not report",
				example = "3") int instances,
		@Schema(description = "A similar name that instances have, if this one has none",
				example = "bikesvc") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nearest,
		@Schema(description = "True if the caller sees only the values that cannot be secrets. Missing otherwise") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean restricted)
		implements
			Maskable {

	@Override
	public ApplicationView maskedFor(SecretAccess access) {
		if (!access.masksByRole()) {
			return this;
		}
		SortedMap<String, PropertyView> shown = new TreeMap<>(this.properties);
		shown.replaceAll((_, property) -> property.maskedFor(access));
		SortedMap<String, UsageView> shownDeleted = new TreeMap<>(this.deleted);
		shownDeleted.replaceAll((_, usage) -> usage.maskedFor(access));
		return new ApplicationView(this.revision, this.stale, this.ageMs, this.application, shown, this.lists,
				shownDeleted, this.instances, this.nearest, access.hides(this.application) ? true : null);
	}

}
