package io.roster.registry.config;

import java.time.Instant;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.RefusalView;
import io.roster.registry.config.usage.UsageView;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretAccess.Shown;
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
		@Schema(description = "Missing in the answer to a write") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UsageView usage,
		@Schema(description = SecretAccess.MASKED) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean masked,
		@JsonIgnore PropertyKey key) implements Maskable {

	@Override
	public PropertyView maskedFor(SecretAccess access) {
		Shown shown = access.show(this.key.application(), this.key.key(), null, this.value);
		return new PropertyView(Objects.requireNonNull(shown.value()), this.version, this.by, this.reason, this.at,
				(this.refused != null) ? this.refused.maskedFor(access) : null,
				(this.usage != null) ? this.usage.maskedFor(access) : null,
				(this.masked != null) ? this.masked : shown.masked(), this.key);
	}

}
