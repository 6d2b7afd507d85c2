package io.roster.registry.instances.hosts;

import java.util.List;
import java.util.Set;

import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.http.access.AuditLog;
import io.roster.registry.instances.history.HistoryEvent;
import io.roster.registry.instances.hosts.HostDrains.Change;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.shared.changes.Author;
import io.roster.registry.shared.changes.ChangeLog;
import io.roster.registry.shared.changes.ChangeLogEntry.Area;
import io.roster.registry.shared.changes.HostChangeId;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that lists hosts, and lists and drains the instances of a host.
 */
@Tag(name = "Hosts",
		description = "A host is the whole address that instances have registered, without the port. No name is "
				+ "resolved, but a client of Eureka is also found by its ipAddr. Instances in lanes count, "
				+ "and copies from other registries do not.")
@RestController
@RequestMapping("/api/v1/hosts")
@RequiredArgsConstructor
class HostController {

	private static final int MAX_EVENTS = 1000;

	private static final String FINGERPRINT = "Change nothing unless a dry run still has this fingerprint.";

	private final Directory directory;

	private final Hosts hosts;

	private final HostDrains drains;

	private final ChangeLog changes;

	@Operation(summary = "List the hosts",
			description = "Returns each address with registered or absent instances, and who has drained it.")
	@GetMapping
	HostsView hosts() {
		List<HostSummary> listed = this.hosts.summaries();
		return new HostsView(this.directory.stale(), listed, this.hosts.departures(listed));
	}

	@Operation(summary = "List the instances of a host")
	@ApiResponse(responseCode = "404", description = "The host has no instances.")
	@GetMapping("/{host}")
	HostView host(@PathVariable String host, HttpServletRequest request) {
		MetadataAccess access = MetadataAccess.of(request);
		Host wanted = new Host(host);
		List<InstanceView> instances = this.hosts.survey(wanted)
			.requireInstances()
			.instances()
			.stream()
			.map((instance) -> InstanceView.of(instance, access))
			.toList();
		return new HostView(wanted.name(), this.directory.stale(), instances);
	}

	@Operation(summary = "Show what ran on a host",
			description = "Returns the latest 1,000 events of its instances, and the absent instances. These have "
					+ "registered over HTTP, and have expired with the status of an operator.")
	@GetMapping("/{host}/history")
	HostHistoryView hostHistory(@PathVariable String host) {
		HostSurvey survey = this.hosts.survey(new Host(host));
		List<HistoryEvent> events = this.hosts.events(survey, MAX_EVENTS + 1);
		return new HostHistoryView(survey.host().name(), events.stream().limit(MAX_EVENTS).toList(),
				events.size() > MAX_EVENTS, survey.absent().stream().map(AbsentInstanceView::of).toList(),
				authorsOf(events));
	}

	private List<EventAuthor> authorsOf(List<HistoryEvent> events) {
		return this.changes.ofTransactions(events.stream().map(HistoryEvent::revision))
			.filter((change) -> change.area() == Area.INSTANCE)
			.map((change) -> new EventAuthor(change.revision(), change.by(), change.reason()))
			.toList();
	}

	@Operation(summary = "Drain a host",
			description = "Changes the instances that are UP. Look for the outcome FAILED in the answer. Drains of "
					+ "hosts take turns, so two of them cannot take the last instances of a service together. "
					+ "An instance that most callers have ejected is not usable.")
	@ApiResponse(responseCode = "404", description = "The host has no instances to drain.")
	@ApiResponse(responseCode = "409", description = "The services in `services` would have no usable instance left.")
	@ApiResponse(responseCode = "412",
			description = "The changes are not those of the dry run whose `fingerprint` is in the query.")
	@PostMapping("/{host}/drain")
	HostChangeView drain(@PathVariable String host, @RequestBody DrainBody body, @Parameter(description = FINGERPRINT,
			example = "5d41402abc4b2a76b9719d911017c592") @RequestParam(required = false) @Nullable String fingerprint,
			HttpServletRequest request) throws Exception {
		InstanceStatus status = isSet(body.outOfService()) ? InstanceStatus.OUT_OF_SERVICE : InstanceStatus.DRAINING;
		Change change = createChange(host, status, body.reason(), isSet(body.dryRun()), fingerprint, request);
		return this.drains.drain(change, isSet(body.force()));
	}

	@Operation(summary = "Put a host back into service",
			description = "Changes the instances that an operator has drained, also the absent ones.")
	@ApiResponse(responseCode = "404", description = "The host has neither registered nor absent instances.")
	@ApiResponse(responseCode = "412",
			description = "The changes are not those of the dry run whose `fingerprint` is in the query.")
	@PostMapping("/{host}/undrain")
	HostChangeView undrain(@PathVariable String host, @RequestBody UndrainBody body,
			@Parameter(description = FINGERPRINT, example = "5d41402abc4b2a76b9719d911017c592") @RequestParam(
					required = false) @Nullable String fingerprint,
			HttpServletRequest request) throws KeeperException, InterruptedException {
		Change change = createChange(host, InstanceStatus.UP, body.reason(), isSet(body.dryRun()), fingerprint,
				request);
		return this.drains.undrain(change, isSet(body.outOfService()));
	}

	private static Change createChange(String host, InstanceStatus status, @Nullable String reason, boolean dryRun,
			@Nullable String fingerprint, HttpServletRequest request) {
		request.setAttribute(AuditLog.DRY_RUN, dryRun);
		return new Change(new Host(host), status, Author.of(request, reason), dryRun, fingerprint,
				HostChangeId.create());
	}

	private static boolean isSet(@Nullable Boolean option) {
		return Boolean.TRUE.equals(option);
	}

	@Schema(name = "Hosts", description = "All hosts.")
	record HostsView(@Schema(
			description = "Whether the list may be out of date, because ZooKeeper is unreachable") boolean stale,
			@Schema(description = "By address, as text") List<HostSummary> hosts,
			@Schema(description = "The last departure of each other host that had an instance in the last hour") List<HistoryEvent> departures) {
	}

	@Schema(name = "HostHistory", description = "What ran on a host.")
	record HostHistoryView(@Schema(description = "The address", example = "10.20.1.3") String host,
			@Schema(description = "The latest first") List<HistoryEvent> events,
			@Schema(description = "Whether older events were left out") boolean more,
			@Schema(description = "By service and port") List<AbsentInstanceView> absent,
			@Schema(description = "The operators who caused some of the events") List<EventAuthor> authors) {
	}

	@Schema(name = "EventAuthor", description = "The operator who caused the events of a revision.")
	record EventAuthor(@Schema(description = "The revision of the events", example = "4294967320") String revision,
			@Schema(description = "The principal", example = "ann") String by,
			@Schema(description = "The reason. null if none was given", example = "new disk") @Nullable String reason) {
	}

	@Schema(name = "Host", description = "The instances of a host.")
	record HostView(@Schema(description = "The address", example = "10.20.1.3") String host, @Schema(
			description = "Whether the list may be out of date, because ZooKeeper is unreachable") boolean stale,
			@Schema(description = "By service and port") List<InstanceView> instances) {
	}

	@Schema(name = "HostDrain", description = "How to drain a host.")
	record DrainBody(@Schema(description = "Why.", example = "patch day") @Nullable String reason,
			@Schema(description = "Set OUT_OF_SERVICE instead of DRAINING.") @Nullable Boolean outOfService,
			@Schema(description = "Also take the last usable instances of a service.") @Nullable Boolean force,
			@Schema(description = "Change nothing.") @Nullable Boolean dryRun) {
	}

	@Schema(name = "HostUndrain", description = "How to put a host back into service.")
	record UndrainBody(@Schema(description = "Why.", example = "patched") @Nullable String reason,
			@Schema(description = "Also those that an operator has set OUT_OF_SERVICE.") @Nullable Boolean outOfService,
			@Schema(description = "Change nothing.") @Nullable Boolean dryRun) {
	}

}
