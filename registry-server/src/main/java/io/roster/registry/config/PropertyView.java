package io.roster.registry.config;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.RefusalView;
import io.roster.registry.config.usage.UsageView;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The current value of a property, with its author and its usage by running instances.
 */
@Schema(name = "Property", description = "A value, with its author and time.")
@JsonInclude(JsonInclude.Include.ALWAYS)
record PropertyView(@Schema(description = "The value", example = "2.50") String value,
		@Schema(description = "The version for If-Match: the id of the transaction that wrote the value",
				example = "4294967311") String version,
		@Schema(description = "The author, null for a program other than Roster", example = "ann") @Nullable String by,
		@Schema(description = "Why, null if no reason was given", example = "new tariff") @Nullable String reason,
		@Schema(description = "When, by the ensemble's clock") Instant at,
		@Schema(description = "Missing if no running instance refuses the value") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RefusalView refused,
		@Schema(description = "Missing in the answer to a write") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UsageView usage) {
}
