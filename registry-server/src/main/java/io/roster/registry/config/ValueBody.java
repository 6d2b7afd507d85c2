package io.roster.registry.config;

import io.roster.http.problem.InvalidRequestException;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to write a property.
 */
@Schema(name = "PropertyValue", description = "The value to write.")
record ValueBody(
		@Schema(description = "At most roster.config.max-value-size in UTF-8.",
				example = "2.75") @Nullable String value,
		@Schema(description = "Why, for the versions and the change log.",
				example = "new tariff") @Nullable String reason) {

	/**
	 * Returns the value, rejecting the request if the value is missing.
	 */
	String requireValue() {
		if (this.value == null) {
			throw new InvalidRequestException("value", "value is missing; use DELETE to remove a property.");
		}
		return this.value;
	}

}
