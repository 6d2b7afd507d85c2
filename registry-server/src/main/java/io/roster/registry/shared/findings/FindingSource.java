package io.roster.registry.shared.findings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A bean that judges one part of the installation. The order of the beans is the order of
 * their lines in the summary.
 */
public interface FindingSource {

	/**
	 * Returns what is unknown if {@link #inspect} fails, as in "Whether services are
	 * down".
	 */
	String question();

	/**
	 * Adds the current findings to a report. May block for a limited time. An exception
	 * becomes a finding.
	 * @param report the report of this source
	 * @param authorization the caller's credentials, for requests to other services
	 */
	void inspect(PartReport report, @Nullable String authorization);

	/** Returns the topic that the summary has even if this source has no result. */
	default @Nullable String topic() {
		return null;
	}

	/** Returns the pause between two inspections for an open console. */
	default Duration interval() {
		return Duration.ofSeconds(1);
	}

	/** Returns whether the source works before the server has read the instances. */
	default boolean worksWithoutData() {
		return false;
	}

}
