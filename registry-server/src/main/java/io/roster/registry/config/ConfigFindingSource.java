package io.roster.registry.config;

import java.util.Objects;

import io.roster.registry.config.usage.MissedValuesView;
import io.roster.registry.config.usage.Reports;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.Finding.Level;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the values that instances refuse, or have missed at their start.
 */
@Component
@Order(80)
@RequiredArgsConstructor
class ConfigFindingSource implements FindingSource {

	private final ConfigTree tree;

	private final ConfigViews views;

	private final Reports reports;

	@Override
	public String question() {
		return "Whether instances use their stored values";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		Problem.requireLoaded(this.tree.values().loaded(), () -> null);
		MissedValuesView missed = this.reports.findMissedValues();
		missed.applications().forEach((each) -> report.add(toFinding(each).with("total", missed.count())));
		RefusalsView refusals = this.views.refusals();
		for (RefusalsView.Refused refused : refusals.properties()) {
			Finding masked = toFinding(refused, refused.maskedReason(), refusals.count());
			report.add(toFinding(refused, refused.reason(), refusals.count()).maskedAs(masked));
		}
	}

	private static Finding toFinding(RefusalsView.Refused refused, @Nullable String reason, int total) {
		String text = "%s: %s%s is refused by %s: %s".formatted(refused.application(),
				refused.deleted() ? "the deletion of " : "", refused.key(),
				Sentences.count(refused.instances(), "instance"),
				Objects.requireNonNullElse(reason, "no reason given"));
		return Finding.of("refused", Level.WARNING, refused.application(), text)
			.with("key", refused.key())
			.with("deleted", refused.deleted())
			.with("instances", refused.instances())
			.with("reason", reason)
			.with("total", total);
	}

	private static Finding toFinding(MissedValuesView.Application application) {
		int count = application.instanceCount();
		String pronoun = (count == 1) ? "it" : "them";
		String text = "%s: %s started without stored values. Restart %s.".formatted(application.name(),
				(count == 1) ? "1 instance has" : count + " instances have",
				application.instances().isEmpty() ? pronoun : Sentences.names(application.instances(), count));
		return Finding.of("missed", Level.WARNING, application.name(), text)
			.withDetail("Other values may still be in use for %s."
				.formatted(Sentences.names(application.keys(), application.keyCount())))
			.with("application", application);
	}

}
