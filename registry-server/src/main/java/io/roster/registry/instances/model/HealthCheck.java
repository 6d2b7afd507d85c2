package io.roster.registry.instances.model;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An immutable health check of an instance, with its latest result. A failing check takes
 * the instance out of service.
 *
 * @param id the id of the check, unique among the checks of the same client
 * @param name the display name
 * @param state the latest result
 * @param output a human-readable explanation of the result
 * @param reports the number of results written so far. A repeated result also counts,
 * because it keeps the check from timing out
 * @param ttlMs the time without a new result after which the check fails, in
 * milliseconds, or 0 if the check does not time out
 * @param removalMs how long the check may fail before the instance is removed, in
 * milliseconds
 * @param probe the call that registry-server makes to obtain a result, or {@code null} if
 * the client reports the results
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record HealthCheck(String id, String name, State state, String output, long reports, long ttlMs, long removalMs,
		@Nullable Probe probe) {

	/** The output of a check whose client has not reported within the TTL. */
	public static final String TIMEOUT_OUTPUT = "TTL expired";

	private static final int MAX_OUTPUT_LENGTH = 500;

	/**
	 * Requires a state, and truncates the output to 500 characters without splitting a
	 * surrogate pair.
	 */
	public HealthCheck {
		Objects.requireNonNull(state);
		int end = Math.min(output.length(), MAX_OUTPUT_LENGTH);
		// Do not cut a surrogate pair in half.
		boolean splitsSurrogatePair = end > 0 && Character.isHighSurrogate(output.charAt(end - 1));
		if (splitsSurrogatePair) {
			end--;
		}
		output = output.substring(0, end);
	}

	/**
	 * Returns a copy with the given result and an incremented report count.
	 * @param state the new result
	 * @param output a human-readable explanation of the result
	 * @return the copy
	 */
	public HealthCheck withResult(State state, String output) {
		return copy(state, output, this.reports + 1);
	}

	/**
	 * Returns a copy with the state, the output and the report count of another check.
	 * @param previous the check whose result is carried over
	 * @return the copy
	 */
	public HealthCheck withResultOf(HealthCheck previous) {
		return copy(previous.state, previous.output, previous.reports);
	}

	private HealthCheck copy(State state, String output, long reports) {
		return new HealthCheck(this.id, this.name, state, output, reports, this.ttlMs, this.removalMs, this.probe);
	}

	/**
	 * Returns the number of characters in the definition of the check, excluding its
	 * result.
	 */
	int length() {
		int probeLength = (this.probe != null) ? this.probe.length() : 0;
		return this.id.length() + this.name.length() + probeLength;
	}

	/**
	 * Returns whether the check is failing, which takes its instance out of service.
	 * @return {@code true} if the latest result is critical
	 */
	public boolean fails() {
		return this.state == State.CRITICAL;
	}

	/**
	 * Returns whether the check fails because of a result, and not because it has none
	 * yet.
	 */
	public boolean hasFailed() {
		return fails() && this.reports > 0;
	}

	/**
	 * The result of a check.
	 */
	public enum State {

		/** The instance works. */
		PASSING,

		/**
		 * The instance works, but needs attention.
		 */
		WARNING,

		/**
		 * The instance does not work, or has not been checked yet.
		 */
		CRITICAL

	}

}
