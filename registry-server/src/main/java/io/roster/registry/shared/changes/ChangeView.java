package io.roster.registry.shared.changes;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.shared.changes.ChangeLogEntry.Action;
import io.roster.registry.shared.changes.ChangeLogEntry.Area;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretAccess.Shown;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The API representation of a change log entry.
 */
@Schema(name = "Change", description = "What an operator has changed.")
public record ChangeView(
		@Schema(description = "The transaction that made the change", example = "4294967320") String revision,
		@Schema(description = "When") Instant at, @Schema(description = "What kind of thing was changed") Area area,
		@Schema(description = "What was done") Action action,
		@Schema(description = "The changed znode", example = "/servers/bikesvc0000000010") String path,
		@Schema(description = "The service, the application or the lane. null for a znode",
				example = "bikesvc") @Nullable String name,
		@Schema(description = "The new status of an instance, or the name of a property",
				example = "DRAINING") @Nullable String detail,
		@Schema(description = "The address and port of an instance. null if they are not known",
				example = "127.0.0.1:8790") @Nullable String endpoint,
		@Schema(description = "The registration of an instance",
				example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11@127.0.0.1:8790@1767268800000") @Nullable String registration,
		@Schema(description = "The first 100 characters of the property's value before. If both values would look the same, the part where they differ, with its secrets masked. null if there was none",
				example = "27.50") @Nullable String before,
		@Schema(description = "The same part of the property's new value. null if it was deleted",
				example = "2.75") @Nullable String value,
		@Schema(description = "The principal. anonymous if the server has no credentials", example = "ann") String by,
		@Schema(description = "The reason. null if none was given", example = "new disk") @Nullable String reason,
		@Schema(description = "The same for all changes of one drain or undrain of a host. null for other changes",
				example = "3f9a1c07be52") @Nullable String hostChange,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Reversal reversal,
		@Schema(description = SecretAccess.MASKED) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean masked)
		implements
			Maskable {

	static ChangeView of(long revision, Instant at, ChangeLogEntry change, @Nullable String hostChange,
			@Nullable Reversal reversal) {
		return new ChangeView(Long.toString(revision), at, change.area(), change.action(), change.path(), change.name(),
				change.detail(), change.endpoint(), change.registration(), change.before(), change.value(), change.by(),
				change.reason(), hostChange, reversal, null);
	}

	@Override
	public ChangeView maskedFor(SecretAccess access) {
		if (this.area != Area.CONFIGURATION) {
			return this;
		}
		Shown shown = access.showTruncated(String.valueOf(this.name), String.valueOf(this.detail), this.before,
				this.value);
		return new ChangeView(this.revision, this.at, this.area, this.action, this.path, this.name, this.detail,
				this.endpoint, this.registration, shown.before(), shown.value(), this.by, this.reason, this.hostChange,
				this.reversal, shown.masked());
	}

}
