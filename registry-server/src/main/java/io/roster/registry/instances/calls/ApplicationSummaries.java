package io.roster.registry.instances.calls;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.registry.shared.SetMap;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a summary of each application that has registered instances or call reports.
 * Suspect instances, which are still listed although their znodes are gone, do not count.
 * A summary is recomputed only if the application has changed.
 * <p>
 * Only {@link #markChanged(String)} is thread-safe.
 */
@RequiredArgsConstructor
final class ApplicationSummaries {

	private final Function<String, List<Instance>> instanceLookup;

	private final Map<String, CallReport> reportsByPath = new HashMap<>();

	/**
	 * The znode paths of the reports, keyed by application name.
	 */
	private final SetMap<String, String> paths = new SetMap<>();

	private final Map<String, ApplicationSummary> summaries = new ConcurrentHashMap<>();

	/**
	 * The calling applications, keyed by the name of the called service.
	 */
	private final SetMap<String, ApplicationSummary> callers = new SetMap<>();

	private final Set<ApplicationSummary> reportingTrouble = new HashSet<>();

	private @Nullable Set<String> registeredNames;

	private final Set<String> changedNames = ConcurrentHashMap.newKeySet();

	/**
	 * Stores the current report of a znode, and marks the affected applications as
	 * changed. A {@code null} report removes the previous report.
	 */
	void put(String path, @Nullable CallReport report) {
		CallReport before = this.reportsByPath.remove(path);
		if (before != null) {
			this.paths.remove(before.caller().application(), path);
			markChanged(before.caller().application());
		}
		if (report != null) {
			this.reportsByPath.put(path, report);
			this.paths.add(report.caller().application(), path);
			markChanged(report.caller().application());
		}
	}

	/**
	 * Marks an application as changed, so that {@link #refreshAndGetAll()} recomputes its
	 * summary.
	 */
	void markChanged(String name) {
		this.changedNames.add(name);
	}

	boolean hasChanges() {
		return !this.changedNames.isEmpty();
	}

	/**
	 * Recomputes the summaries of the changed applications, clears their change marks and
	 * updates the indexes. Removes an application that has neither instances nor reports.
	 * @return a live map of all summaries by application name, which any thread may read
	 */
	Map<String, ApplicationSummary> refreshAndGetAll() {
		for (String name : List.copyOf(this.changedNames)) {
			this.changedNames.remove(name);
			Stream<CallReport> reports = this.paths.get(name).map(this.reportsByPath::get);
			ApplicationSummary current = new ApplicationSummary(name, reports, this.instanceLookup.apply(name));
			boolean isGone = current.instances.isEmpty() && this.paths.get(name).findAny().isEmpty();
			ApplicationSummary before;
			if (isGone) {
				before = this.summaries.remove(name);
			}
			else {
				before = this.summaries.put(name, current);
			}
			updateIndexes(before, current);
		}
		return this.summaries;
	}

	private void updateIndexes(@Nullable ApplicationSummary before, ApplicationSummary current) {
		if (before != null) {
			before.calls.keySet().forEach((service) -> this.callers.remove(service, before));
			this.reportingTrouble.remove(before);
		}
		current.calls.keySet().forEach((service) -> this.callers.add(service, current));
		if (current.reportsTrouble()) {
			this.reportingTrouble.add(current);
		}
		if (isRegistered(before) != isRegistered(current)) {
			this.registeredNames = null;
		}
	}

	private static boolean isRegistered(@Nullable ApplicationSummary application) {
		return application != null && !application.instances.isEmpty();
	}

	/**
	 * Returns the names of the applications with instances, as of the last
	 * {@link #refreshAndGetAll()}.
	 */
	Set<String> getRegisteredNames() {
		if (this.registeredNames == null) {
			this.registeredNames = this.summaries.values()
				.stream()
				.filter(ApplicationSummaries::isRegistered)
				.map((each) -> each.name)
				.collect(Collectors.toSet());
		}
		return this.registeredNames;
	}

	/**
	 * Returns the applications that report ejections or failed requests, or call a
	 * service with an ejected instance, as of the last {@link #refreshAndGetAll()}. These
	 * applications are sufficient to determine which services are failing and which
	 * instances are sick, that is, ejected by most callers.
	 */
	Set<ApplicationSummary> findAffectedByTrouble() {
		Set<ApplicationSummary> affected = new HashSet<>(this.reportingTrouble);
		List<String> servicesWithEjections = this.reportingTrouble.stream()
			.flatMap((application) -> application.reportsWithEjections.stream())
			.flatMap((report) -> report.allEjections().keySet().stream())
			.map(CallReport.Target::service)
			.distinct()
			.toList();
		for (String service : servicesWithEjections) {
			affected.addAll(this.callers.get(service).toList());
		}
		return affected;
	}

}
