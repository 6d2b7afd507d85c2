package io.roster.registry.shared.findings;

/**
 * How serious a finding is, the worst first.
 */
public enum Level {

	CRITICAL, WARNING, NOTICE, PLANNED

}
