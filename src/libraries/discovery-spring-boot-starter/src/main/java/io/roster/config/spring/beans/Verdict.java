package io.roster.config.spring.beans;

import java.util.List;

import io.roster.discovery.report.QuotedValue;
import io.roster.discovery.report.ReportOnConfig.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The effect of an accepted value on this instance, with an explanation.
 *
 * @param kind the effect
 * @param reason the explanation
 * @param quoted the stored values in the reason, or {@code null} if they are not known
 */
public record Verdict(Kind kind, String reason, @Nullable List<QuotedValue> quoted) {

	public static final Verdict USED = new Verdict(Kind.USED, "");

	/** The verdict on a change that the instance has neither checked nor taken. */
	public static final Verdict NOT_REFRESHED = new Verdict(Kind.RESTART,
			"the application does not refresh its configuration automatically");

	/** Creates a verdict whose reason quotes no stored value. */
	public Verdict(Kind kind, String reason) {
		this(kind, reason, List.of());
	}

}
