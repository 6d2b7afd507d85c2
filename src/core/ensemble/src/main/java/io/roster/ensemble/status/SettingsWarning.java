package io.roster.ensemble.status;

import java.util.List;

/**
 * A finding about an ensemble setting that is risky or could not be checked.
 *
 * @param code a stable identifier for the kind of finding
 * @param severity the severity
 * @param members the ids of the affected members; empty if the finding concerns the whole
 * ensemble
 * @param fact a sentence that describes the finding
 * @param action a sentence that describes the remedy
 */
public record SettingsWarning(String code, Severity severity, List<Integer> members, String fact, String action) {

	public SettingsWarning {
		members = List.copyOf(members);
	}

	/**
	 * The severity of a finding.
	 */
	public enum Severity {

		/**
		 * A setting that will eventually cause problems.
		 */
		WARNING,

		/**
		 * Useful information, or a setting that cannot be checked remotely.
		 */
		NOTICE

	}

}
