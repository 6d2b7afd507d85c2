package io.roster.registry.config;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The version of one of the {@link StoredLists}, in a comparison or as the condition of a
 * step.
 */
@Schema(name = "ConfigurationListVersion", description = "The version of a list, which changes with each element.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record ListVersion(@Schema(description = "Missing without a profile", example = "dev") @Nullable String profile,
		@Schema(description = "The part of the keys before the first index", example = "routes") @Nullable String name,
		@Schema(description = "0 for no list", example = ListVersion.EXAMPLE) @Nullable String version) {

	static final String EXAMPLE = "9e107d9d372bb6826bd81d3542a419d6";

}
