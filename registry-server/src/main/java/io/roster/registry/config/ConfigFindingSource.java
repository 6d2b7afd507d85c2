package io.roster.registry.config;

import java.util.Objects;

import io.roster.registry.config.usage.MissedValuesView;
import io.roster.registry.config.usage.Reports;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.SecretAccess;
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
			report.add(toFinding(refused, refusals.count()).maskedBy(new RefusalMasking(refused, refusals.count())));
		}
	}

	private static Finding toFinding(RefusalsView.Refused refused, int total) {
		String text = "%s: %s%s is refused by %s: %s".formatted(refused.application(),
				refused.deleted() ? "the deletion of " : "", refused.key(),
				Sentences.count(refused.instances(), "instance"),
				Objects.requireNonNullElse(refused.reason(), "no reason given"));
		return Finding.of(Kind.REFUSED, refused.application(), text)
			.with("key", refused.key())
			.with("deleted", refused.deleted())
			.with("instances", refused.instances())
			.with("reason", refused.reason())
			.with("total", total);
	}

	private static Finding toFinding(MissedValuesView.Application application) {
		int count = application.instanceCount();
		String pronoun = (count == 1) ? "it" : "them";
		String text = "%s: %s started without stored values. Restart %s.".formatted(application.name(),
				(count == 1) ? "1 instance has" : count + " instances have",
				application.instances().isEmpty() ? pronoun : Sentences.names(application.instances(), count));
		return Finding.of(Kind.MISSED, application.name(), text)
			.withDetail("Other values may still be in use for %s."
				.formatted(Sentences.names(application.keys(), application.keyCount())))
			.with("application", application);
	}

	private record RefusalMasking(RefusalsView.Refused refused, int total) implements Finding.Masking {

		@Override
		public Finding findingFor(SecretAccess access) {
			return toFinding(this.refused.maskedFor(access), this.total);
		}

	}

}
