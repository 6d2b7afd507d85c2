package io.roster.registry.compat.eureka;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.shared.SetMap;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.stereotype.Component;

/**
 * Shows all instances as Eureka's clients know them. When somebody asks after a change,
 * the list gets the instances that have changed. Thread-safe.
 */
@Component
@RequiredArgsConstructor
class EurekaApplications {

	private final Directory directory;

	private final ClientStates states;

	private final Clock clock = Clock.systemUTC();

	private final EurekaList list = new EurekaList();

	/** By name, what the list has. Guarded by this. */
	private Map<String, Service> services = new HashMap<>();

	/** By the id of a registration, the services that have its instance. */
	private final SetMap<String, String> servicesByRegistration = new SetMap<>();

	/** The count of {@link ClientStates#changes()} that the list has. Guarded by this. */
	private long listedChanges;

	private volatile String listedRevision = "";

	/**
	 * All instances.
	 * @return the present list
	 * @throws ProblemException if nothing is known yet: clients would drop everything
	 */
	EurekaList list() {
		return this.listedRevision.equals(revision()) ? this.list : update();
	}

	/**
	 * What has changed since a client's list.
	 * @param asOf what {@link #asOf} was then, {@code null} if the client does not tell
	 * it
	 * @return the changes, or {@link EurekaList#UNKNOWN_CHANGES}
	 * @throws ProblemException if nothing is known yet
	 */
	EurekaDocument changes(@Nullable Long asOf) {
		return list().changes(asOf, this.clock.millis());
	}

	/**
	 * When the present list was surely right: some time ago if ZooKeeper is away.
	 * @return a time in milliseconds
	 */
	long asOf() {
		return this.clock.millis() - this.directory.age().toMillis();
	}

	/** What comes meanwhile belongs to the next update. */
	private synchronized EurekaList update() {
		long now = this.clock.millis();
		String revision = revision();
		if (!revision.equals(this.listedRevision)) {
			List<EurekaInstance> gone = new ArrayList<>();
			List<EurekaInstance> added = new ArrayList<>();
			Set<String> withNewRecords = takeServicesWithNewRecords();
			Map<String, Service> next = new HashMap<>();
			for (ServiceCatalog.Entry service : this.directory.services().services()) {
				next.put(service.name(), read(service.name(), withNewRecords.contains(service.name()), gone, added));
			}
			this.services.keySet().removeAll(next.keySet());
			this.services.forEach((name, service) -> {
				gone.addAll(service.shown().values());
				indexRegistrations(name, service.instances(), List.of());
			});
			this.services = next;
			this.list.change(gone, added, now);
			this.listedRevision = revision;
		}
		return this.list;
	}

	/** A lost record changes nothing: its instance leaves, or stays as a suspect. */
	private Set<String> takeServicesWithNewRecords() {
		long since = this.listedChanges;
		this.listedChanges = this.states.changes();
		return this.states.changedSince(since)
			.stream()
			.flatMap(this.servicesByRegistration::get)
			.collect(Collectors.toSet());
	}

	private void indexRegistrations(String service, List<Instance> before, List<Instance> now) {
		registrationIds(before).forEach((id) -> this.servicesByRegistration.remove(id, service));
		registrationIds(now).forEach((id) -> this.servicesByRegistration.add(id, service));
	}

	private static Stream<String> registrationIds(List<Instance> instances) {
		return instances.stream().map(Instance::registrationId).filter(Objects::nonNull);
	}

	/** Reads a service, and notes how it differs from what the list has. */
	@SuppressWarnings("ReferenceEquality")
	private Service read(String name, boolean hasNewRecords, List<EurekaInstance> gone, List<EurekaInstance> added) {
		List<Instance> instances = this.directory.instances(name).instances();
		Service before = this.services.get(name);
		if (before != null && before.instances() == instances && !hasNewRecords) {
			return before;
		}
		indexRegistrations(name, (before != null) ? before.instances() : List.of(), instances);
		Map<String, EurekaInstance> old = new HashMap<>((before != null) ? before.shown() : Map.of());
		Map<String, EurekaInstance> shown = new HashMap<>();
		for (Instance instance : instances) {
			EurekaInstance each = shown.computeIfAbsent(instance.path(), (path) -> show(instance, old.get(path)));
			if (each == old.get(instance.path())) {
				old.remove(instance.path());
			}
			else if (each != null) {
				added.add(each);
			}
		}
		gone.addAll(old.values());
		return new Service(instances, shown);
	}

	private String revision() {
		Problem.requireLoaded(this.directory.loaded() && this.states.loaded(), this.directory::refusal);
		return this.directory.revision() + "-" + this.states.changes();
	}

	/**
	 * Shows an instance. One that was changed and changed back is another object: a
	 * client may have heard of the change in between from another replica.
	 */
	@SuppressWarnings("ReferenceEquality")
	private @Nullable EurekaInstance show(Instance instance, @Nullable EurekaInstance known) {
		String id = instance.registrationId();
		boolean registered = id != null && RegistrationKey.clientOf(id).equals(EurekaRegistration.CLIENT);
		long version = registered ? this.states.version(instance) : 0;
		if (known != null && known.instance() == instance && known.version() == version) {
			return known;
		}
		if (instance.address() == null || instance.port() == null) {
			return null;
		}
		ClientState state = registered ? this.states.state(instance) : null;
		JsonNode fields = registered ? ((state != null) ? state.fields() : null)
				: EurekaInstance.fieldsOf(instance, instance.address(), instance.port());
		if (fields == null && known != null) {
			// The record of a suspect is gone.
			fields = known.fields();
		}
		// The instance is known a moment before its record.
		return (fields instanceof ObjectNode object)
				? EurekaInstance.of(instance, version, object, (state != null) ? state.overrideText() : null,
						(known != null) ? EurekaInstance.MODIFIED : EurekaInstance.ADDED)
				: null;
	}

	/**
	 * One instance.
	 * @param app its application, {@code null} for any
	 * @param id its id
	 * @return the document; {@code null} if there is none
	 */
	@Nullable EurekaDocument instance(@Nullable String app, String id) {
		return list().newest(app, id)
			.map((each) -> EurekaDocument.of("instance", each.renewed(renewedAt(each.instance()))))
			.orElse(null);
	}

	/** An instance with a session of its own needs no heartbeats. */
	private long renewedAt(Instance instance) {
		ClientState state = this.states.state(instance);
		return (state != null) ? state.renewedAt() : asOf();
	}

	/**
	 * A service as it was read last.
	 *
	 * @param shown by path
	 */
	private record Service(List<Instance> instances, Map<String, EurekaInstance> shown) {
	}

}
