package io.roster.registry.ensemble.members;

import java.time.Duration;

import io.roster.http.limit.LimitUsage;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.Finding.Level;
import io.roster.registry.shared.findings.FindingSource;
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

	private final LimitsController limits;

	@Override
	public String question() {
		return "Whether a limit is near";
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
			report.add(Finding.of("limit", Level.WARNING, usage.limit(), text).with("usage", usage));
		}
		if (!view.unknown().isEmpty()) {
			report.summarize("Limits", "unknown: " + String.join(", ", view.unknown()));
		}
		// The lock service and the members have findings of their own.
		view.unknown()
			.stream()
			.filter((part) -> part.endsWith(LimitsController.NOT_READ))
			.forEach((part) -> report
				.add(Finding.of("unread", Level.NOTICE, "", question() + " is unknown: " + part + ".")));
	}

}
