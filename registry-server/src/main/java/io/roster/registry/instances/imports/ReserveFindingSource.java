package io.roster.registry.instances.imports;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import io.roster.registry.shared.findings.Sentences;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the reserves that are stale or in use, and the imports that fail.
 */
@Component
@Order(40)
@RequiredArgsConstructor
class ReserveFindingSource implements FindingSource {

	private static final int MAX_NAMED = 5;

	private final ImportedServices imports;

	private final Directory directory;

	private final InstanceHistory history;

	@Override
	public String question() {
		return "Whether imports and reserves work";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		Problem.requireLoaded(this.imports.isLoaded(), () -> null);
		ReservesView view = this.imports.reserves();
		if (!view.centres().isEmpty()) {
			report.summarize("Reserve",
					view.centres().stream().map(ReserveFindingSource::describe).collect(Collectors.joining("; ")));
		}
		view.centres().forEach((centre) -> inspectCentre(report, centre));
		for (ReservesView.FailingImport failure : view.failingImports()) {
			String text = "The import of %s from %s fails: %s.".formatted(failure.service(), failure.url(),
					failure.reason());
			report.add(Finding.of(Kind.IMPORT, failure.service(), text)
				.with("url", failure.url())
				.with("reason", failure.reason()));
		}
	}

	private void inspectCentre(PartReport report, ReservesView.Centre centre) {
		if (centre.staleSince() != null) {
			String text = "The reserve in %s is stale since %s: its last instances stay.".formatted(centre.name(),
					centre.staleSince());
			report.add(Finding.of(Kind.CENTRE, centre.name(), text).with("since", centre.staleSince()));
		}
		List<String> inUse = servicesInUse(centre);
		if (inUse.isEmpty()) {
			return;
		}
		Set<String> departed = this.history.since(Instant.now().minus(Duration.ofHours(1)))
			.stream()
			.filter((event) -> event.change() == HistoryEvent.Change.LEFT)
			.map(HistoryEvent::service)
			.collect(Collectors.toSet());
		for (String service : inUse) {
			// A service that only ever runs in another data centre needs no attention.
			if (departed.contains(service) || hasInstanceDown(service)) {
				String text = "%s lives on its reserve in %s: no instance is up here.".formatted(service,
						centre.name());
				report.add(Finding.of(Kind.RESERVE, service, text).with("centre", centre.name()));
			}
		}
	}

	private boolean hasInstanceDown(String service) {
		return this.directory.instances(service)
			.instances()
			.stream()
			.anyMatch((each) -> !each.routable() || each.suspect());
	}

	private static String describe(ReservesView.Centre centre) {
		List<String> used = servicesInUse(centre);
		String text = centre.name() + ": " + Sentences.count(centre.services().size(), "service");
		if (used.isEmpty()) {
			return text + ", not in use";
		}
		return text + ", in use for "
				+ ((used.size() > MAX_NAMED) ? String.valueOf(used.size()) : String.join(", ", used));
	}

	private static List<String> servicesInUse(ReservesView.Centre centre) {
		return centre.services().stream().filter(ReservesView.Service::inUse).map(ReservesView.Service::name).toList();
	}

}
