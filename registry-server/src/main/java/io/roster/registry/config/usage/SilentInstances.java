package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;

/**
 * The registered instances that have no configuration report. Such an instance does not
 * use the starter, imports no configuration, or has not written its report yet.
 *
 * @param count the number of these instances
 * @param names the addresses of some of these instances
 */
record SilentInstances(int count, List<String> names) {

	/**
	 * Finds the instances of the given services that have no report. The address in a
	 * report may differ from the registered address, so each service contributes the
	 * number by which its registrations exceed its reports. Its instances are only named
	 * if matching by address yields the same number, and fewer than ten names have been
	 * collected.
	 */
	static SilentInstances of(Collection<String> services, Directory directory, Reports reports) {
		int count = 0;
		List<String> names = new ArrayList<>();
		for (String service : services) {
			List<Instance> registered = directory.instances(service).instances();
			List<Report> written = reports.ofApplication(service);
			int silent = registered.size() - written.size();
			count += Math.max(0, silent);
			if (silent > 0 && names.size() < ContextUsage.MAX_EXAMPLES) {
				List<String> others = findNamesWithoutReport(registered, written);
				if (others.size() == silent) {
					names.addAll(others);
				}
			}
		}
		return new SilentInstances(count, names);
	}

	private static List<String> findNamesWithoutReport(List<Instance> registered, List<Report> reports) {
		Set<String> reporting = new HashSet<>();
		reports.forEach((report) -> reporting.add(String.valueOf(report.instance())));
		return registered.stream().map(SilentInstances::nameOf).filter((name) -> !reporting.contains(name)).toList();
	}

	private static String nameOf(Instance instance) {
		if (instance.address() == null) {
			return instance.id();
		}
		return instance.address() + ":" + instance.port();
	}

}
