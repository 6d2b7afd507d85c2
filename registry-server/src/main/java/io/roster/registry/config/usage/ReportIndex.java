package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import io.roster.discovery.report.HiddenList;
import io.roster.registry.config.usage.ContextReports.Mention;

/**
 * All reports at one moment, by context and by application. Immutable.
 */
final class ReportIndex {

	private final String prefix;

	private final SortedMap<String, ContextReports> contexts = new TreeMap<>();

	private final Map<String, List<Report>> applications = new HashMap<>();

	/**
	 * Sorts the reports.
	 * @param root the root of the configuration. Contexts elsewhere are ignored
	 */
	ReportIndex(String root, Collection<Report> reports) {
		this.prefix = root + "/";
		reports.stream().sorted(Comparator.comparingLong(Report::revision)).forEach(this::add);
	}

	private void add(Report report) {
		if (report.application() != null) {
			this.applications.computeIfAbsent(report.application(), (name) -> new ArrayList<>()).add(report);
		}
		for (String path : report.contexts()) {
			ContextReports context = at(path);
			(report.complete() ? context.complete() : context.incomplete()).add(report);
		}
		for (HiddenList hidden : report.hiddenLists()) {
			at(hidden.context()).hiddenElements().merge(hidden.list(), hidden.elements(), Math::max);
		}
		for (Report.Entry entry : report.entries()) {
			at(entry.context()).mentions()
				.computeIfAbsent(entry.property(), (key) -> new ArrayList<>())
				.add(new Mention(report, entry));
		}
	}

	/** The reports about a path that is no context are not kept. */
	private ContextReports at(String path) {
		if (!path.startsWith(this.prefix) || path.indexOf('/', this.prefix.length()) >= 0) {
			return new ContextReports();
		}
		return this.contexts.computeIfAbsent(path.substring(this.prefix.length()), (name) -> new ContextReports());
	}

	Set<String> contexts() {
		return this.contexts.keySet();
	}

	ContextReports context(String name) {
		return this.contexts.getOrDefault(name, new ContextReports());
	}

	List<Report> ofApplication(String name) {
		return this.applications.getOrDefault(name, List.of());
	}

	List<RefusedValue> refused() {
		List<RefusedValue> refused = new ArrayList<>();
		this.contexts.forEach((name, context) -> context.mentions().forEach((key, mentions) -> {
			List<Mention> refusals = mentions.stream().filter(Mention::isRefusal).toList();
			if (!refusals.isEmpty()) {
				refused.add(new RefusedValue(name, key, refusals.size(), refusals.get(0).entry().reason()));
			}
		}));
		return refused;
	}

}
