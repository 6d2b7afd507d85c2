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
 * Follows the reports on configuration. Only a reader rebuilds the index, because that
 * takes all reports.
 */
@Component
public class Reports {

	/** After a change for all applications, all instances report at once. */
	private static final Duration PAUSE = Duration.ofMillis(500);

	private final ReportChanges changes;

	private final String root;

	private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();

	private final TaskThread thread = new TaskThread("roster-config-reports");

	/** By path. Guarded by this, as the fields below. */
	private final Map<String, Report> parsed = new TreeMap<>();

	/** Those of them that have a refusal. */
	private final Map<String, Report> refusing = new TreeMap<>();

	/** The contexts of which the listeners have yet to hear. */
	private Set<String> changed = new TreeSet<>();

	private @Nullable ReportIndex index;

	Reports(ReportNodes nodes, ZnodeRoots roots) {
		this.changes = nodes.follow();
		this.root = roots.config();
		this.thread.repeat(this::publish, PAUSE);
	}

	/**
	 * Follows the reports.
	 * @param listener gets the names of the contexts whose reports have changed, at most
	 * twice a second. It must not block
	 * @return ends it
	 */
	public Subscription onChange(Consumer<Set<String>> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void publish() {
		Set<String> changed = changedContexts();
		if (!changed.isEmpty()) {
			this.listeners.forEach((listener) -> listener.accept(changed));
		}
	}

	private synchronized Set<String> changedContexts() {
		this.changes.take(this::update);
		Set<String> taken = this.changed;
		this.changed = new TreeSet<>();
		return taken;
	}

	synchronized ReportIndex index() {
		this.changes.take(this::update);
		if (this.index == null) {
			this.index = new ReportIndex(this.root, this.parsed.values());
		}
		return this.index;
	}

	/**
	 * All that running instances refuse, by application and property. Do not call it on
	 * ZooKeeper's event thread.
	 */
	public synchronized List<RefusedValue> refused() {
		this.changes.take(this::update);
		return new ReportIndex(this.root, this.refusing.values()).refused();
	}

	private void update(ReportData data) {
		Report now = Report.of(data);
		Report before = (now != null) ? this.parsed.put(data.path(), now) : this.parsed.remove(data.path());
		if (!Objects.equals(before, now)) {
			this.index = null;
			boolean refuses = now != null
					&& now.entries().stream().anyMatch((each) -> each.state() == UseState.REFUSED);
			this.refusing.compute(data.path(), (path, old) -> refuses ? now : null);
			this.changed.addAll(
					new ReportIndex(this.root, Stream.of(before, now).filter(Objects::nonNull).toList()).contexts());
		}
	}

	@PreDestroy
	void close() {
		this.thread.close();
	}

}
