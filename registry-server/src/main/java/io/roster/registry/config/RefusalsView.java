package io.roster.registry.config;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The values and deletions that running instances refuse, across all applications.
 */
@Schema(name = "ConfigurationRefusals", description = "The values and deletions that running instances refuse.")
public record RefusalsView(@Schema(description = "How many there are", example = "1") int count,
		@Schema(description = "Up to 20 of them") List<Refused> properties) {

	/**
	 * A property whose value or deletion is refused.
	 */
	@Schema(name = "RefusedProperty", description = "A value or a deletion that running instances refuse.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Refused(@Schema(example = "bikesvc") String application, @Schema(example = "ride.price") String key,
			@Schema(description = "Whether the property is no longer stored") boolean deleted,
			@Schema(description = "How many instances refuse it", example = "2") int instances,
			@Schema(description = "The reason of one of them",
					example = "'3,20' is not a number") @Nullable String reason) {
	}

}
