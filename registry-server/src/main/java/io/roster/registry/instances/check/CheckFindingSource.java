package io.roster.registry.instances.check;

import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the replicas that cannot reach instances with a health check.
 */
@Component
@Order(30)
@RequiredArgsConstructor
class CheckFindingSource implements FindingSource {

	private final ChecksController checks;

	@Override
	public String question() {
		return "Whether the health checks reach all instances";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		for (ChecksView.UnreachableInstances found : this.checks.checks().unreachable()) {
			String text = ("The replica %s cannot reach %s with a health check, such as %s, although another replica can. "
					+ "Check the routes, the firewall and the DNS of %1$s.")
				.formatted(found.replica(), Sentences.count(found.instances(), "instance"), found.example());
			report.add(Finding.of(Kind.UNREACHABLE, found.replica(), text)
				.with("instances", found.instances())
				.with("example", found.example()));
		}
	}

}
