package io.roster.registry.instances.findings;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.instances.status.InstanceFaults;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.PreDestroy;

/**
 * The services that are down or partly down. The findings also change as time passes, so
 * they are determined once a second for the meters.
 */
class ServiceFindings {

	private static final Comparator<ServiceFinding> WORST_FIRST = Comparator.comparing(ServiceFinding::level)
		.thenComparingDouble(ServiceFinding::failedShare)
		.reversed()
		.thenComparing(ServiceFinding::service);

	/** The history also changes without an event, when it takes a stored version. */
	private static final int MAX_REFRESHES_WITHOUT_READING = 10;

	private final TaskThread thread = new TaskThread("roster-findings");

	private final Directory directory;

	private final InstanceHistory history;

	private final InstanceFaults faults;

	private final FindingMeters meters;

	private final Clock clock;

	private final AtomicBoolean hasNewEvents = new AtomicBoolean(true);

	private Map<String, Timeline> timelines = Map.of();

	private int refreshesWithoutReading;

	ServiceFindings(Directory directory, InstanceHistory history, InstanceFaults faults, MeterRegistry meters,
			Clock clock) {
		this.directory = directory;
		this.history = history;
		this.faults = faults;
		this.meters = new FindingMeters(meters);
		this.clock = clock;
		history.subscribe((event) -> this.hasNewEvents.set(true));
		this.thread.repeat(this::refresh, Duration.ofSeconds(1));
	}

	/**
	 * Determines the findings now. Fails with status 503 if the data has not been loaded
	 * from ZooKeeper.
	 */
	View current() {
		Problem.requireLoaded(isLoaded(), this.directory::refusal);
		return find(serviceNames(), readTimelines());
	}

	private boolean isLoaded() {
		return this.directory.loaded() && this.faults.loaded() && this.history.isLoaded();
	}

	private void refresh() {
		if (!isLoaded()) {
			return;
		}
		Set<String> services = serviceNames();
		if (this.hasNewEvents.getAndSet(false) || ++this.refreshesWithoutReading >= MAX_REFRESHES_WITHOUT_READING) {
			this.timelines = readTimelines();
			this.refreshesWithoutReading = 0;
		}
		View view = find(services, this.timelines);
		if (this.directory.stale()) {
			// The alerts take the worst value of all replicas.
			this.meters.update(Set.of(), List.of());
		}
		else {
			this.meters.update(services, view.findings());
		}
	}

	private Set<String> serviceNames() {
		Set<String> names = new HashSet<>();
		this.directory.services().services().forEach((service) -> names.add(service.name()));
		names.removeIf(ServiceFindings::isInLane);
		return names;
	}

	/** The requests of a lane fall back to the normal instances. */
	private static boolean isInLane(String service) {
		return Lanes.laneOf(service) != null;
	}

	private Map<String, Timeline> readTimelines() {
		Map<String, Timeline> timelines = new HashMap<>();
		for (HistoryEvent event : this.history.since(this.clock.instant().minus(Timeline.LENGTH))) {
			if (!isInLane(event.service())) {
				timelines.computeIfAbsent(event.service(), (service) -> new Timeline()).add(event);
			}
		}
		return timelines;
	}

	private View find(Set<String> listedServices, Map<String, Timeline> timelines) {
		Instant now = this.clock.instant();
		Set<String> services = new HashSet<>(listedServices);
		services.addAll(timelines.keySet());
		Timeline empty = new Timeline();
		List<ServiceFinding> findings = new ArrayList<>();
		for (String service : services) {
			List<Instance> instances = this.directory.instances(service).instances();
			ServiceState state = new ServiceState(service, instances, timelines.getOrDefault(service, empty), now);
			ServiceFinding finding = state.finding(this.faults::of);
			if (finding != null) {
				findings.add(finding);
			}
		}
		findings.sort(WORST_FIRST);
		return new View(findings);
	}

	@PreDestroy
	void close() {
		this.thread.close();
	}

	/**
	 * The API representation of the findings.
	 */
	@Schema(name = "ServiceFindings", description = "The services that are down or partly down.")
	public record View(@Schema(description = "The worst finding comes first") List<ServiceFinding> findings) {
	}

}
