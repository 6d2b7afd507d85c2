package io.roster.registry.instances.registration;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * One check of an instance, and its last result; immutable. A failing check takes the
 * instance out of service.
 *
 * @param id names the check among those of the same client
 * @param name for people
 * @param state the last result
 * @param output the reason for people
 * @param reports counts the results that were written: also one that repeats the last one
 * keeps the check from failing
 * @param ttlMs the check fails when no result was written for so long, in milliseconds; 0
 * for a check that does not wait for results
 * @param removalMs the instance is removed when this check has failed for so long, in
 * milliseconds
 * @param probe what registry-server calls to get a result; {@code null} if the client
 * reports its results
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HealthCheck(String id, String name, State state, String output, long reports, long ttlMs, long removalMs,
		@Nullable Probe probe) {

	private static final int LONGEST_OUTPUT = 500;

	/**
	 * Shortens the output.
	 */
	public HealthCheck {
		Objects.requireNonNull(state);
		int end = Math.min(output.length(), LONGEST_OUTPUT);
		// Half a surrogate pair is no character.
		boolean half = end > 0 && Character.isHighSurrogate(output.charAt(end - 1));
		output = output.substring(0, half ? end - 1 : end);
	}

	/**
	 * The same check with another result.
	 * @param state the result
	 * @param output the reason for people
	 * @return the check
	 */
	public HealthCheck reported(State state, String output) {
		return copy(state, output, this.reports + 1);
	}

	/**
	 * This check with the last result of another one.
	 * @param before the other check
	 * @return the check
	 */
	public HealthCheck continuing(HealthCheck before) {
		return copy(before.state, before.output, before.reports);
	}

	private HealthCheck copy(State state, String output, long reports) {
		return new HealthCheck(this.id, this.name, state, output, reports, this.ttlMs, this.removalMs, this.probe);
	}

	/**
	 * How much text defines the check.
	 * @return the number of characters without those of the result
	 */
	int length() {
		return this.id.length() + this.name.length() + ((this.probe != null) ? this.probe.length() : 0);
	}

	/**
	 * Whether the check takes its instance out of service.
	 * @return {@code true} if the last result is critical
	 */
	public boolean fails() {
		return this.state == State.CRITICAL;
	}

	/**
	 * The result of a check.
	 */
	public enum State {

		/** The instance works. */
		PASSING,

		/** The instance works, and somebody should look. */
		WARNING,

		/** The instance does not work, or nobody has checked it yet. */
		CRITICAL

	}

}
