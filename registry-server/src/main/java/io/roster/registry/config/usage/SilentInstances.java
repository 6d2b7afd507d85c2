package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;

/**
 * The registered instances that have no report: they have an earlier version of the
 * starter, or none, or import no configuration.
 *
 * @param count how many there are
 * @param names the addresses of some of them
 */
record SilentInstances(int count, List<String> names) {

	/**
	 * A report need not have the address of its registration. So the numbers are
	 * compared, and instances are named only if the addresses give the same number.
	 */
	static SilentInstances of(Collection<String> services, Directory directory, ReportIndex reports) {
		int count = 0;
		List<String> names = new ArrayList<>();
		for (String service : services) {
			List<Instance> registered = directory.instances(service).instances();
			int silent = registered.size() - reports.ofApplication(service).size();
			count += Math.max(0, silent);
			if (silent > 0 && names.size() < ContextUsage.EXAMPLES) {
				List<String> others = withoutReport(registered, reports.ofApplication(service));
				names.addAll((others.size() == silent) ? others : List.of());
			}
		}
		return new SilentInstances(count, names);
	}

	private static List<String> withoutReport(List<Instance> registered, List<Report> reports) {
		Set<String> reporting = new HashSet<>();
		reports.forEach((report) -> reporting.add(String.valueOf(report.instance())));
		return registered.stream()
			.map((instance) -> (instance.address() != null) ? instance.address() + ":" + instance.port()
					: instance.id())
			.filter((name) -> !reporting.contains(name))
			.toList();
	}

}
