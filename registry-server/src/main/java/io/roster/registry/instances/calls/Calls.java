package io.roster.registry.instances.calls;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.Mirror;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.reports.ReportChanges;
import io.roster.registry.shared.reports.ReportNodes;
import jakarta.annotation.PreDestroy;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Provides an overview of which applications call which services, and of the failures
 * that they report.
 * <p>
 * The call reports are compared with the registered instances once a second, if either
 * has changed. The meters are computed only from the applications affected by failures or
 * ejections. The complete view is created lazily, when it is first read.
 */
@Component
public class Calls {

	private final TaskThread thread = new TaskThread("roster-calls");

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final ApplicationSummaries applications;

	private final ReportChanges reports;

	private final Mirror mirror;

	private final Directory directory;

	private final CallMeters meters;

	private final LaneShares shares;

	private final int threshold;

	private volatile @Nullable SingletonSupplier<CallsView> view;

	/**
	 * Whether the reports or the directory were possibly out of sync with ZooKeeper, for
	 * example because of a lost connection, when the view was last replaced. Guarded by
	 * {@code this}.
	 */
	private boolean stale;

	/** The scope of the current view. Guarded by {@code this}. */
	private @Nullable FindingScope scope;

	/**
	 * Subscribes to the reports and the directory, sets up the meters, and schedules a
	 * refresh every second.
	 */
	Calls(ReportNodes nodes, Directory directory, LaneShares shares, MeterRegistry meters, CallsProperties properties) {
		this.reports = nodes.subscribe();
		this.mirror = nodes.mirror();
		this.directory = directory;
		this.shares = shares;
		this.meters = new CallMeters(meters);
		this.threshold = properties.failureThreshold();
		this.applications = new ApplicationSummaries((name) -> directory.instances(name).instances());
		directory.subscribe((event) -> this.applications.markChanged(event.service()));
		this.thread.repeat(this::refresh, Duration.ofSeconds(1));
	}

	/**
	 * Returns the calls from and to the given service, or all calls if the service is
	 * {@code null}. Long lists are truncated. If there is no view yet, refreshes first,
	 * and fails with status 503 if the data has not been loaded from ZooKeeper.
	 */
	public CallsView getView(@Nullable String service) {
		if (this.view == null) {
			refresh();
		}
		CallsView all = loadedView();
		if (service == null) {
			return all.truncateLists();
		}
		return all.filterByService(service).truncateLists();
	}

	/**
	 * Returns a test for the instances that most callers have ejected, by the latest
	 * reports. Fails with status 503 if the data has not been loaded from ZooKeeper.
	 */
	public Predicate<Instance> findSickInstances() {
		refresh();
		Set<CallReport.Target> sick = loadedView().ejections()
			.stream()
			.filter(CallsView.EjectionView::sick)
			.map((ejection) -> new CallReport.Target(ejection.service(), ejection.address()))
			.collect(Collectors.toSet());
		return (instance) -> sick
			.contains(new CallReport.Target(instance.name(), ApplicationSummary.formatAddress(instance)));
	}

	private CallsView loadedView() {
		Problem.requireLoaded(this.view != null, this.mirror::refusal);
		return Objects.requireNonNull(this.view).obtain();
	}

	/**
	 * Returns a future that completes when the reports that ZooKeeper has announced so
	 * far have been read.
	 */
	public CompletableFuture<?> caughtUp() {
		return this.mirror.caughtUp();
	}

	/**
	 * Registers a listener that is invoked as soon as the calls are loaded, and after
	 * each change. If they are already loaded, the first invocation happens within this
	 * method. The listener must not block.
	 */
	public Subscription subscribe(Runnable listener) {
		this.listeners.add(listener);
		if (this.view != null) {
			listener.run();
		}
		return () -> this.listeners.remove(listener);
	}

	private synchronized void refresh() {
		boolean isLoaded = this.mirror.firstSnapshot().isDone() && this.directory.loaded();
		boolean stale = this.mirror.stale() || this.directory.stale();
		this.reports.drain((data) -> this.applications.put(data.path(), CallReport.of(data)));
		SingletonSupplier<CallsView> before = this.view;
		if (!isLoaded) {
			return;
		}
		boolean hasSameStaleness = this.stale == stale;
		FindingScope scope = this.shares.findingScope();
		if (!this.applications.hasChanges() && before != null && hasSameStaleness && scope.equals(this.scope)) {
			return;
		}
		if (before == null) {
			// The initial events of the directory may not have been delivered yet.
			this.directory.services().services().forEach((service) -> this.applications.markChanged(service.name()));
		}
		Map<String, ApplicationSummary> all = this.applications.refreshAndGetAll();
		Predicate<CallReport.Target> isUp = (target) -> {
			ApplicationSummary called = all.get(target.service());
			return called != null && called.routableAddresses.contains(target.address());
		};
		CallsView trouble = new Verdicts(this.applications.findAffectedByTrouble(), this.threshold, scope)
			.createView(isUp, stale);
		this.meters.update(trouble,
				this.applications.getRegisteredNames().stream().filter(scope::includes).collect(Collectors.toSet()));
		SingletonSupplier<CallsView> current = SingletonSupplier
			.of(() -> new Verdicts(List.copyOf(all.values()), this.threshold, scope).createView(isUp, stale));
		this.view = current;
		this.stale = stale;
		this.scope = scope;
		if (this.listeners.isEmpty()) {
			return;
		}
		boolean viewChanged = before == null || !current.obtain().equals(before.obtain());
		if (viewChanged) {
			this.listeners.forEach(Runnable::run);
		}
	}

	/**
	 * Stops the periodic refresh, but keeps the subscriptions and the meters.
	 */
	@PreDestroy
	void close() {
		this.thread.close();
	}

}
