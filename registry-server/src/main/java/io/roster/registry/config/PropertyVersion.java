package io.roster.registry.config;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.shared.changes.Reversal;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretAccess.Shown;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One version in the history of a property: either a value or a deletion.
 */
@Schema(name = "PropertyVersion", description = "A value, or its deletion, with its author and time.")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record PropertyVersion(
		@Schema(description = "The id of the transaction that wrote this version",
				example = "4294967320") String version,
		@Schema(description = "The value, null for a deletion", example = "2.75") @Nullable String value,
		@Schema(description = "The author, null for a program other than Roster", example = "ann") @Nullable String by,
		@Schema(description = "Why, null if no reason was given", example = "new tariff") @Nullable String reason,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reversal reversal,
		@Schema(description = "When, by the ensemble's clock") Instant at,
		@Schema(description = "Whether this is the current version") boolean current,
		@Schema(description = SecretAccess.MASKED) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean masked) {

	PropertyVersion maskedFor(SecretAccess access, String application, String key) {
		Shown shown = access.show(application, key, null, this.value);
		return new PropertyVersion(this.version, shown.value(), this.by, this.reason, this.reversal, this.at,
				this.current, shown.masked());
	}

}
