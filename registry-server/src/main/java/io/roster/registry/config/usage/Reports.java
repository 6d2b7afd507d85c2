package io.roster.registry.config.usage;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.reports.ReportChanges;
import io.roster.registry.shared.reports.ReportData;
import io.roster.registry.shared.reports.ReportNodes;
import jakarta.annotation.PreDestroy;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Tracks the configuration reports of all running instances. The index is only rebuilt on
 * demand, because rebuilding it processes all reports.
 */
@Component
public class Reports {

	/**
	 * Notifications are batched, because all instances report at once after a change of
	 * the shared configuration.
	 */
	private static final Duration NOTIFICATION_INTERVAL = Duration.ofMillis(500);

	private final ReportChanges changes;

	private final String root;

	private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();

	private final TaskThread thread = new TaskThread("roster-config-reports");

	/** This field and the following fields are guarded by {@code this}. */
	private final Map<String, Report> reportsByPath = new TreeMap<>();

	private final Map<String, Report> reportsWithFindings = new TreeMap<>();

	/**
	 * The contexts whose reports have changed since the listeners were last notified.
	 */
	private Set<String> changed = new TreeSet<>();

	/**
	 * The cached index, or {@code null} if it has to be rebuilt.
	 */
	private @Nullable ReportIndex index;

	/**
	 * Subscribes to the report znodes and starts the periodic notification of the
	 * listeners.
	 */
	Reports(ReportNodes nodes, ZnodeRoots roots) {
		this.changes = nodes.subscribe();
		this.root = roots.config();
		this.thread.repeat(this::notifyListeners, NOTIFICATION_INTERVAL);
	}

	/**
	 * Registers a listener for changes of the reports.
	 * @param listener receives the names of the contexts whose reports have changed, at
	 * most twice a second. It must not block
	 * @return a subscription that removes the listener when closed
	 */
	public Subscription onChange(Consumer<Set<String>> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void notifyListeners() {
		Set<String> changed = drainChangedContexts();
		if (!changed.isEmpty()) {
			this.listeners.forEach((listener) -> listener.accept(changed));
		}
	}

	private synchronized Set<String> drainChangedContexts() {
		this.changes.drain(this::update);
		Set<String> taken = this.changed;
		this.changed = new TreeSet<>();
		return taken;
	}

	/**
	 * Applies pending updates, and returns the index of all reports, rebuilding it if
	 * necessary.
	 */
	synchronized ReportIndex index() {
		this.changes.drain(this::update);
		if (this.index == null) {
			this.index = new ReportIndex(this.root, this.reportsByPath.values());
		}
		return this.index;
	}

	/**
	 * Applies pending updates, and returns the values and deletions that running
	 * instances refuse, sorted by application and property name. Must not be called on
	 * ZooKeeper's event thread.
	 */
	public synchronized List<RefusedValue> findRefusedValues() {
		this.changes.drain(this::update);
		return new ReportIndex(this.root, this.reportsWithFindings.values()).findRefusedValues();
	}

	/**
	 * Applies pending updates, and returns the applications with instances that have
	 * started without stored values. Must not be called on ZooKeeper's event thread.
	 */
	public synchronized MissedValuesView findMissedValues() {
		this.changes.drain(this::update);
		return new ReportIndex(this.root, this.reportsWithFindings.values()).findMissedValues();
	}

	private void update(ReportData data) {
		Report current = Report.of(data);
		Report previous;
		if (current != null) {
			previous = this.reportsByPath.put(data.path(), current);
		}
		else {
			previous = this.reportsByPath.remove(data.path());
		}
		if (Objects.equals(previous, current)) {
			return;
		}
		this.index = null;
		if (current != null && hasFinding(current)) {
			this.reportsWithFindings.put(data.path(), current);
		}
		else {
			this.reportsWithFindings.remove(data.path());
		}
		List<Report> affected = Stream.of(previous, current).filter(Objects::nonNull).toList();
		this.changed.addAll(new ReportIndex(this.root, affected).contexts());
	}

	private static boolean hasFinding(Report report) {
		boolean hasRefusal = report.entries().stream().anyMatch((entry) -> entry.state() == UseState.REFUSED);
		return hasRefusal || !report.missed().isEmpty();
	}

	/**
	 * Stops the thread that notifies the listeners.
	 */
	@PreDestroy
	void close() {
		this.thread.close();
	}

}
