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
 * A summary is recomputed only if the application has changed.
 * <p>
 * Only {@link #changed(String)} is thread-safe.
 */
@RequiredArgsConstructor
final class Applications {

	/**
	 * Looks up the registered instances of an application by its name.
	 */
	private final Function<String, List<Instance>> instances;

	private final Map<String, CallReport> byPath = new HashMap<>();

	/**
	 * The znode paths of the reports, keyed by application name.
	 */
	private final SetMap<String, String> paths = new SetMap<>();

	private final Map<String, Application> sums = new ConcurrentHashMap<>();

	/**
	 * The calling applications, keyed by the name of the called service.
	 */
	private final SetMap<String, Application> callers = new SetMap<>();

	private final Set<Application> reportingTrouble = new HashSet<>();

	/** The cached result of {@link #registered()}. */
	private @Nullable Set<String> registered;

	private final Set<String> changed = ConcurrentHashMap.newKeySet();

	/**
	 * Stores the current report of a znode, and marks the affected applications as
	 * changed. A {@code null} report removes the previous report.
	 */
	void put(String path, @Nullable CallReport report) {
		CallReport before = this.byPath.remove(path);
		if (before != null) {
			this.paths.remove(before.caller().application(), path);
			changed(before.caller().application());
		}
		if (report != null) {
			this.byPath.put(path, report);
			this.paths.add(report.caller().application(), path);
			changed(report.caller().application());
		}
	}

	/**
	 * Marks an application as changed, so that {@link #byName()} recomputes its summary.
	 */
	void changed(String name) {
		this.changed.add(name);
	}

	boolean hasChanges() {
		return !this.changed.isEmpty();
	}

	/**
	 * Recomputes the summaries of the changed applications.
	 * @return a live map of all summaries by application name, which any thread may read
	 */
	Map<String, Application> byName() {
		for (String name : List.copyOf(this.changed)) {
			this.changed.remove(name);
			Stream<CallReport> reports = this.paths.get(name).map(this.byPath::get);
			Application now = new Application(name, reports, this.instances.apply(name));
			boolean isGone = now.instances.isEmpty() && this.paths.get(name).findAny().isEmpty();
			Application before;
			if (isGone) {
				before = this.sums.remove(name);
			}
			else {
				before = this.sums.put(name, now);
			}
			updateIndexes(before, now);
		}
		return this.sums;
	}

	/**
	 * Replaces the previous summary of an application in the indexes of callers and of
	 * reported trouble. Invalidates the cached names if the application has gained its
	 * first instance or lost its last.
	 */
	private void updateIndexes(@Nullable Application before, Application now) {
		if (before != null) {
			before.calls.keySet().forEach((service) -> this.callers.remove(service, before));
			this.reportingTrouble.remove(before);
		}
		now.calls.keySet().forEach((service) -> this.callers.add(service, now));
		if (now.reportsTrouble()) {
			this.reportingTrouble.add(now);
		}
		boolean gainedFirstInstance = !isRegistered(before) && isRegistered(now);
		boolean lostLastInstance = isRegistered(before) && !isRegistered(now);
		if (gainedFirstInstance || lostLastInstance) {
			this.registered = null;
		}
	}

	/**
	 * Returns whether the application has at least one instance that is not suspect.
	 */
	private static boolean isRegistered(@Nullable Application application) {
		return application != null && !application.instances.isEmpty();
	}

	/**
	 * Returns the names of the applications with instances, as of the last
	 * {@link #byName()}.
	 */
	Set<String> registered() {
		if (this.registered == null) {
			this.registered = this.sums.values()
				.stream()
				.filter(Applications::isRegistered)
				.map((each) -> each.name)
				.collect(Collectors.toSet());
		}
		return this.registered;
	}

	/**
	 * Returns the applications that report trouble or call a service with an ejected
	 * instance, as of the last {@link #byName()}. These applications are sufficient to
	 * determine which services are failing and which instances are sick.
	 */
	Set<Application> witnesses() {
		Set<Application> witnesses = new HashSet<>(this.reportingTrouble);
		List<String> servicesWithEjections = this.reportingTrouble.stream()
			.flatMap((application) -> application.withEjections.stream())
			.flatMap((report) -> report.ejected().keySet().stream())
			.map(CallReport.Target::service)
			.distinct()
			.toList();
		for (String service : servicesWithEjections) {
			witnesses.addAll(this.callers.get(service).toList());
		}
		return witnesses;
	}

}
