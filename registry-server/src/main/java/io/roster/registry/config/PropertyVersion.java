package io.roster.registry.config;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One version in the history of a property: either a value or a deletion.
 */
@Schema(name = "PropertyVersion", description = "A value, or its deletion, with who and when.")
@JsonInclude(JsonInclude.Include.ALWAYS)
record PropertyVersion(
		@Schema(description = "Names it: the transaction that wrote it", example = "4294967320") String version,
		@Schema(description = "The value, null for a deletion", example = "2.75") @Nullable String value,
		@Schema(description = "Who wrote it, null for another program than Roster",
				example = "ann") @Nullable String by,
		@Schema(description = "Why, null if no reason was given", example = "new tariff") @Nullable String reason,
		@Schema(description = "When, by the ensemble's clock") Instant at,
		@Schema(description = "Whether it stands there now") boolean current) {
}
