package io.roster.registry.config;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.config.usage.ReportedReason;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The values and deletions that running instances refuse, across all applications.
 */
@Schema(name = "ConfigurationRefusals", description = "The values and deletions that running instances refuse.")
public record RefusalsView(@Schema(description = "How many there are", example = "1") int count,
		@Schema(description = "Up to 20 of them") List<Refused> properties) implements Maskable {

	@Override
	public RefusalsView maskedFor(SecretAccess access) {
		return new RefusalsView(this.count, this.properties.stream().map((each) -> each.maskedFor(access)).toList());
	}

	/**
	 * A property whose value or deletion is refused.
	 */
	@Schema(name = "RefusedProperty", description = "A value or a deletion that running instances refuse.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Refused(@Schema(example = "bikesvc") String application, @Schema(example = "ride.price") String key,
			@Schema(description = "Whether the property is no longer stored") boolean deleted,
			@Schema(description = "How many instances refuse it", example = "2") int instances,
			@Schema(description = "The reason of one of them",
					example = "'3,20' is not a number") @Nullable String reason,
			@JsonIgnore @Nullable ReportedReason reported) {

		Refused maskedFor(SecretAccess access) {
			if (this.reported == null) {
				return this;
			}
			return new Refused(this.application, this.key, this.deleted, this.instances, this.reported.textFor(access),
					this.reported);
		}

	}

}
