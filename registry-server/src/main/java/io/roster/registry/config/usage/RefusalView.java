package io.roster.registry.config.usage;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The number of instances that refuse a value, and their reasons.
 */
@Schema(name = "PropertyRefusal",
		description = "Which running instances refuse the value. They continue with the last "
				+ "good value, or with the value of their own configuration.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RefusalView(@Schema(description = "How many instances refuse it", example = "2") int instances,
		@Schema(description = "How many instances the application has, if that is known",
				example = "3") @Nullable Integer of,
		@Schema(description = "Why", example = "[\"'3,20' is not a number\"]") List<String> reasons) {
}
