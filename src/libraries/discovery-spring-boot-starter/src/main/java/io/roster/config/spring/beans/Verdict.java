package io.roster.config.spring.beans;

import io.roster.discovery.report.ReportOnConfig.Kind;

/**
 * The effect of an accepted value on this instance, with an explanation.
 */
public record Verdict(Kind kind, String reason) {

	public static final Verdict USED = new Verdict(Kind.USED, "");

}
