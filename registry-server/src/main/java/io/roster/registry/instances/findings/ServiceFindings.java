package io.roster.registry.instances.findings;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.lane.Lanes;
import io.roster.registry.instances.catalog.DirectoryCache;
import io.roster.registry.instances.history.InstanceHistory;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.instances.lane.LaneShares;
import io.roster.registry.instances.status.InstanceFaults;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.PreDestroy;
import org.jspecify.annotations.Nullable;

/**
 * The services that are down or partly down. The findings also change as time passes, so
 * they are determined once a second for the meters.
 */
class ServiceFindings {

	private static final Comparator<ServiceFinding> WORST_FIRST = Comparator.comparing(ServiceFinding::level)
		.thenComparing(ServiceFinding::failedShare, Comparator.reverseOrder())
		.thenComparing(ServiceFinding::service);

	private final TaskThread thread = new TaskThread("roster-findings");

	private final Directory directory;

	private final InstanceHistory history;

	private final InstanceFaults faults;

	private final LaneShares shares;

	private final FindingMeters meters;

	private final Clock clock;

	private final DirectoryCache<Listed> listed;

	private @Nullable RecentEvents recentEvents;

	ServiceFindings(Directory directory, InstanceHistory history, InstanceFaults faults, LaneShares shares,
			MeterRegistry meters, Clock clock) {
		this.directory = directory;
		this.history = history;
		this.faults = faults;
		this.shares = shares;
		this.meters = new FindingMeters(meters);
		this.clock = clock;
		this.listed = new DirectoryCache<>(directory, this::readListed);
		this.thread.repeat(this::refresh, Duration.ofSeconds(1));
	}

	/**
	 * Determines the findings now. Fails with status 503 if the data has not been loaded
	 * from ZooKeeper.
	 */
	View current() {
		Problem.requireLoaded(isLoaded(), this.directory::refusal);
		return find(this.shares.findingScope());
	}

	private boolean isLoaded() {
		return this.directory.loaded() && this.faults.loaded() && this.history.isLoaded();
	}

	private void refresh() {
		if (!isLoaded()) {
			return;
		}
		if (this.directory.stale()) {
			// The alerts take the worst value of all replicas.
			this.meters.update(Set.of(), List.of());
		}
		else {
			FindingScope scope = this.shares.findingScope();
			Set<String> names = this.listed.get().names().stream().filter(scope::includes).collect(Collectors.toSet());
			this.meters.update(names, find(scope).findings());
		}
	}

	private Listed readListed() {
		Set<String> names = this.directory.services()
			.services()
			.stream()
			.map(ServiceCatalog.Entry::name)
			.collect(Collectors.toSet());
		List<String> notAllUp = names.stream()
			.filter((name) -> !this.directory.instances(name).instances().stream().allMatch(ServiceState::isUp))
			.toList();
		return new Listed(names, notAllUp);
	}

	synchronized RecentEvents recentEvents() {
		Instant now = this.clock.instant();
		if (this.recentEvents == null || !this.recentEvents.isCurrent(this.history, now)) {
			this.recentEvents = new RecentEvents(this.history, now);
		}
		return this.recentEvents;
	}

	/** A service needs a loss, or an instance that is not up, to have a finding. */
	private View find(FindingScope scope) {
		RecentEvents events = recentEvents();
		Set<String> services = new HashSet<>(this.listed.get().notAllUp());
		services.addAll(events.servicesWithLosses());
		services.removeIf((service) -> !scope.includes(service));
		Instant now = this.clock.instant();
		List<ServiceFinding> findings = new ArrayList<>();
		for (String service : services) {
			List<Instance> instances = this.directory.instances(service).instances();
			ServiceState state = new ServiceState(service, instances, fallsBack(service), events.timelineOf(service),
					now);
			ServiceFinding finding = state.finding(this.faults::of);
			if (finding != null) {
				findings.add(finding);
			}
		}
		findings.sort(WORST_FIRST);
		return new View(findings);
	}

	private boolean fallsBack(String name) {
		return Lanes.laneOf(name) != null
				&& this.directory.instances(Lanes.serviceOf(name)).instances().stream().anyMatch(ServiceState::isUp);
	}

	@PreDestroy
	void close() {
		this.thread.close();
	}

	/** The services with instances, and those of them that have one that is not up. */
	private record Listed(Set<String> names, List<String> notAllUp) {
	}

	/**
	 * The API representation of the findings.
	 */
	@Schema(name = "ServiceFindings", description = "The services that are down or partly down.")
	public record View(@Schema(description = "The worst finding comes first") List<ServiceFinding> findings) {
	}

}
