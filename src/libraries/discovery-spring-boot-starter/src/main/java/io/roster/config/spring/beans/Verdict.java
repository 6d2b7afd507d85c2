package io.roster.config.spring.beans;

import io.roster.discovery.report.ReportOnConfig.Kind;

/**
 * The effect of an accepted value on this instance, with an explanation.
 */
public record Verdict(Kind kind, String reason) {

	public static final Verdict USED = new Verdict(Kind.USED, "");

	/** The verdict on a change that the instance has neither checked nor taken. */
	public static final Verdict NOT_REFRESHED = new Verdict(Kind.RESTART,
			"the application does not refresh its configuration automatically");

}
