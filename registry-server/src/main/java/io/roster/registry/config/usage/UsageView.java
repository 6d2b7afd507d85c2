package io.roster.registry.config.usage;

import java.util.List;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The usage of a value by the running instances, grouped by state.
 */
@Schema(name = "PropertyUsage", description = "What the running instances do with a value, or with its deletion.")
public record UsageView(@Schema(description = "The sum of all states", example = "3") int instances,
		@Schema(description = "The states that have instances, the worst first") List<Group> states,
		@Schema(description = "Side effects of the value, such as a hidden list. Missing if there are none",
				example = "[\"The stored list stops hides 4 elements\"]") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

	/**
	 * Returns a copy with a further warning.
	 */
	public UsageView withWarning(String warning) {
		return new UsageView(this.instances, this.states,
				Stream.concat(this.warnings.stream(), Stream.of(warning)).toList());
	}

	/** Returns a copy with the reasons as the caller may see them. */
	public UsageView maskedFor(SecretAccess access) {
		return new UsageView(this.instances, this.states.stream().map((group) -> group.maskedFor(access)).toList(),
				this.warnings);
	}

	/**
	 * The instances in one state.
	 */
	@Schema(name = "PropertyUsageState", description = "The instances in one state.")
	public record Group(
			@Schema(description = "RESTART: takes it at the next start. OVERRIDDEN: another source has priority. "
					+ "PENDING: has not answered. UNKNOWN: no evidence. UNREAD: nothing has read it") UseState state,
			@Schema(description = "How many instances", example = "3") int count,
			@Schema(description = "Up to 10 of them") List<Example> examples) {

		Group maskedFor(SecretAccess access) {
			return new Group(this.state, this.count,
					this.examples.stream().map((each) -> each.maskedFor(access)).toList());
		}

	}

	/**
	 * An example of an instance in a state, with the reason that the instance reports.
	 */
	@Schema(name = "PropertyUsageInstance", description = "One instance, and its reason.")
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Example(
			@Schema(description = "Missing if the instance does not name itself",
					example = "10.0.0.7:8790") @Nullable String instance,
			@Schema(example = "'3,20' is not a number") @Nullable String reason,
			@JsonIgnore @Nullable ReportedReason reported) {

		static Example of(@Nullable String instance, @Nullable ReportedReason reason) {
			return new Example(instance, (reason != null) ? reason.text() : null, reason);
		}

		Example maskedFor(SecretAccess access) {
			return (this.reported != null) ? new Example(this.instance, this.reported.textFor(access), this.reported)
					: this;
		}

	}

}
