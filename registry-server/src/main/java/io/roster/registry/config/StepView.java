package io.roster.registry.config;

import java.time.Instant;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The version and time of a committed change of one or more properties.
 */
@Schema(name = "ConfigurationStepResult", description = "The transaction that has changed the properties.")
public record StepView(
		@Schema(description = "The version of all changed properties", example = "4294967320") String version,
		@Schema(description = "When, by the ensemble's clock") Instant at) {
}
