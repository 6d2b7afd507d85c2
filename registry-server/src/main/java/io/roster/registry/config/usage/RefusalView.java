package io.roster.registry.config.usage;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The number of instances that refuse a value, and their reasons.
 */
@Schema(name = "PropertyRefusal", description = "Which running instances refuse the value. They continue with the last "
		+ "good value, or with the value of their own configuration.")
public record RefusalView(@Schema(description = "How many instances refuse it", example = "2") int instances,
		@Schema(description = "How many instances the application has", example = "3") int of,
		@Schema(description = "Why", example = "[\"'3,20' is not a number\"]") List<String> reasons,
		@JsonIgnore List<ReportedReason> reported) {

	/** Returns a copy with the reasons as the caller may see them. */
	public RefusalView maskedFor(SecretAccess access) {
		return new RefusalView(this.instances, this.of,
				this.reported.stream().map((each) -> each.textFor(access)).distinct().toList(), this.reported);
	}

}
