package io.roster.registry.calls;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.registry.SetMap;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * All applications that are registered or report. Sums up only those again that have
 * changed. Only {@link #changed} is thread-safe.
 */
@RequiredArgsConstructor
final class Applications {

	private final Function<String, List<Instance>> instances;

	private final Map<String, CallReport> byPath = new HashMap<>();

	/** By application, the paths of its reports. */
	private final SetMap<String, String> paths = new SetMap<>();

	private final Map<String, Application> sums = new HashMap<>();

	private final Set<String> changed = ConcurrentHashMap.newKeySet();

	/** Takes the new report of a znode; {@code null} if it has none any more. */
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

	void changed(String name) {
		this.changed.add(name);
	}

	boolean hasChanges() {
		return !this.changed.isEmpty();
	}

	Map<String, Application> byName() {
		for (String name : List.copyOf(this.changed)) {
			this.changed.remove(name);
			Stream<CallReport> reports = this.paths.get(name).map(this.byPath::get);
			Application now = new Application(name, reports, this.instances.apply(name));
			boolean isGone = now.instances.isEmpty() && this.paths.get(name).findAny().isEmpty();
			this.sums.compute(name, (same, before) -> isGone ? null : now);
		}
		return this.sums;
	}

}
