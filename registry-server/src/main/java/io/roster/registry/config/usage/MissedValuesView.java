package io.roster.registry.config.usage;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The applications whose instances have started without stored values, and may still use
 * other ones.
 */
@Schema(name = "MissedConfiguration",
		description = "The applications whose instances have started without stored values, and need a restart.")
public record MissedValuesView(@Schema(description = "How many there are", example = "1") int count,
		@Schema(description = "Up to 20 of them, by name") List<Application> applications) {

	static final int MAX_APPLICATIONS = 20;

	/**
	 * The affected instances of one application, and the properties that any of them has
	 * missed.
	 */
	@Schema(name = "MissedConfigurationOfApplication",
			description = "The instances of an application that may use other values than the stored ones.")
	public record Application(@Schema(example = "bikesvc") String name,
			@Schema(description = "How many instances need a restart", example = "1") int instanceCount,
			@Schema(description = "Up to 10 of them", example = "[\"10.0.0.7:8790\"]") List<String> instances,
			@Schema(description = "How many properties they report", example = "1") int keyCount,
			@Schema(description = "Up to 10 of them", example = "[\"spring.datasource.url\"]") List<String> keys) {
	}

}
