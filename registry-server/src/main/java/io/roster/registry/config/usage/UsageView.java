package io.roster.registry.config.usage;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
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

	/** Returns a copy in which the function has replaced each reason. */
	public UsageView withReasons(UnaryOperator<String> replacement) {
		return new UsageView(this.instances,
				this.states.stream().map((group) -> group.withReasons(replacement)).toList(), this.warnings);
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

		Group withReasons(UnaryOperator<String> replacement) {
			return new Group(this.state, this.count,
					this.examples.stream().map((each) -> each.withReason(replacement)).toList());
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
			@Schema(example = "'3,20' is not a number") @Nullable String reason) {

		Example withReason(UnaryOperator<String> replacement) {
			return (this.reason != null) ? new Example(this.instance, replacement.apply(this.reason)) : this;
		}

	}

}
