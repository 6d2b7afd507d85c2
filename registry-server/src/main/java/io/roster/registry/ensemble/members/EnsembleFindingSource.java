package io.roster.registry.ensemble.members;

import java.time.Duration;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the diagnosis of the ensemble.
 */
@Component
@Order(10)
@RequiredArgsConstructor
class EnsembleFindingSource implements FindingSource {

	private final EnsembleMonitor monitor;

	@Override
	public String question() {
		return "Whether ZooKeeper works";
	}

	@Override
	public Duration interval() {
		return Duration.ofSeconds(2);
	}

	@Override
	public boolean worksWithoutData() {
		return true;
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		EnsembleView view = this.monitor.view();
		for (EnsembleFinding found : view.findings()) {
			if (found.code().equals(FindingType.CHROOT_MISSING.code())) {
				report.explain(Kind.NOLOCKS);
			}
			report.add(Finding
				.of(Kind.ENSEMBLE, found.level(), found.values().getOrDefault("member", ""),
						found.detail() + " " + found.action())
				.with("code", found.code())
				.with("detail", found.detail())
				.with("action", found.action())
				.with("values", found.values()));
		}
		long voters = view.members().stream().filter(MemberView::voter).count();
		if (voters > 0 && voters % 2 == 0) {
			String text = "ZooKeeper has %d voting members, but survives no more failures than with %d. "
				.formatted(voters, voters - 1) + "Use an odd number of members.";
			report.add(Finding.of(Kind.EVEN, "", text).with("count", voters).with("fewer", voters - 1));
		}
	}

}
