package io.roster.config.spring;

import io.roster.discovery.report.ReportOnConfig.Kind;

/**
 * The effect of an accepted value on this instance, with an explanation.
 */
record Verdict(Kind kind, String reason) {

	static final Verdict USED = new Verdict(Kind.USED, "");

}
