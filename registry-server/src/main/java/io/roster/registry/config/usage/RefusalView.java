package io.roster.registry.config.usage;

import java.util.List;
import java.util.function.UnaryOperator;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The number of instances that refuse a value, and their reasons.
 */
@Schema(name = "PropertyRefusal", description = "Which running instances refuse the value. They continue with the last "
		+ "good value, or with the value of their own configuration.")
public record RefusalView(@Schema(description = "How many instances refuse it", example = "2") int instances,
		@Schema(description = "How many instances the application has", example = "3") int of,
		@Schema(description = "Why", example = "[\"'3,20' is not a number\"]") List<String> reasons) {

	/** Returns a copy in which the function has replaced each reason. */
	public RefusalView withReasons(UnaryOperator<String> replacement) {
		return new RefusalView(this.instances, this.of, this.reasons.stream().map(replacement).distinct().toList());
	}

}
