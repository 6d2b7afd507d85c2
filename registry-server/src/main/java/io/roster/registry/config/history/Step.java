package io.roster.registry.config.history;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.changes.Reversal;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in the history of an application.
 */
@Schema(name = "ConfigurationHistoryStep", description = "Changes that were made together.")
record Step(@Schema(description = "The id of the transaction", example = "4294967320") String version,
		@Schema(description = "When, by the ensemble's clock") Instant at,
		@Schema(description = "The author", example = "ann") String by,
		@Schema(description = "Why, null if no reason was given", example = "new tariff") @Nullable String reason,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reversal reversal,
		@Schema(description = "By profile and key") List<Change> changes) {

	/** Returns the version of a step from a request, rejecting one that is no number. */
	static String requireValidVersion(String version) {
		if (!version.matches("\\d{1,19}")) {
			throw new InvalidRequestException("version", "version is that of a step, such as \"4294967320\".");
		}
		return version;
	}

	/**
	 * A property that the step has written or deleted.
	 */
	@Schema(name = "ConfigurationHistoryChange", description = "A property that was written or deleted.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Change(@Schema(description = "Missing without a profile", example = "dev") @Nullable String profile,
			@Schema(example = "ride.price") String key, boolean deleted) {
	}

}
