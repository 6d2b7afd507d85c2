package io.roster.registry.instances.imports;

import java.time.Instant;
import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of the reserves in other data centres and of the failing
 * imports.
 */
@Schema(name = "Reserves", description = "The instances of other data centres.")
public record ReservesView(@Schema(description = "One for each import with reserve") List<Centre> centres, @Schema(
		description = "The imports that fail at this replica, also those without reserve") List<FailingImport> failingImports) {

	/**
	 * An import whose instances cannot be read or registered.
	 */
	@Schema(name = "FailingImport",
			description = "An import that cannot be read or registered. Its last instances stay.")
	public record FailingImport(
			@Schema(description = "The other registry", example = "https://registry.example.com") String url,
			@Schema(description = "The service; * for all of the import", example = "billing") String service,
			@Schema(description = "Why", example = "it answers 401") String reason) {

	}

	/**
	 * A remote data centre that serves as a reserve.
	 */
	@Schema(name = "ReserveCentre", description = "Another data centre.")
	public record Centre(@Schema(description = "Its name", example = "west") String name, @Schema(
			description = "Since when this replica does not follow it. null while it does") @Nullable Instant staleSince,
			@Schema(description = "Ordered by name") List<Service> services) {

	}

	/**
	 * The reserve of one service in one data centre.
	 */
	@Schema(name = "ReserveService", description = "The reserve of a service.")
	public record Service(@Schema(description = "Its name", example = "bikesvc") String name,
			@Schema(description = "How many instances are up there", example = "2") int instances,
			@Schema(description = "Whether no instance is up at home", example = "false") boolean inUse) {

	}

}
