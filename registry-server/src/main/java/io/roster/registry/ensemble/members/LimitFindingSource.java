package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

import io.roster.http.limit.LimitUsage;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.Level;
import io.roster.registry.shared.findings.PartReport;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the limits that are nearly reached.
 */
@Component
@Order(70)
@RequiredArgsConstructor
class LimitFindingSource implements FindingSource {

	private static final String QUESTION = "Whether a limit is near";

	private final LimitsController limits;

	@Override
	public String question() {
		return QUESTION;
	}

	@Override
	public Duration interval() {
		return Duration.ofSeconds(30);
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		LimitsController.LimitsView view = this.limits.read(authorization);
		for (LimitUsage usage : view.usage()) {
			String text = usage.text() + " See 'Capacity' in the manual.";
			report.add(Finding.of(Kind.LIMIT, usage.limit(), text).with("usage", usage));
		}
		addUnknown(report, view.unknown());
	}

	static void addUnknown(PartReport report, Collection<String> parts) {
		if (!parts.isEmpty()) {
			report.summarize("Limits", "unknown: " + String.join(", ", parts));
		}
		// The lock service and the members have findings of their own.
		List<String> unread = parts.stream().filter((part) -> part.endsWith(LimitsController.NOT_READ)).toList();
		if (!unread.isEmpty()) {
			String text = "%s is unknown: %s.".formatted(QUESTION, String.join(", ", unread));
			report.add(Finding.of(Kind.UNREAD, Level.NOTICE, "", text));
		}
	}

}
