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
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.shared.SetMap;
import io.roster.registry.shared.problem.Problem;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.stereotype.Component;

/**
 * Provides all instances in Eureka's format. The list is updated lazily: the first
 * request after a change converts the instances that have changed. Thread-safe.
 */
@Component
@RequiredArgsConstructor
class EurekaApplications {

	private final Directory directory;

	private final ClientStates states;

	private final Clock clock = Clock.systemUTC();

	private final EurekaList list = new EurekaList();

	/** Guarded by {@code this}. */
	private Map<String, Service> services = new HashMap<>();

	private final SetMap<String, String> servicesByRegistration = new SetMap<>();

	/**
	 * The value of {@link ClientStates#changeCount()} at the last update. Guarded by
	 * {@code this}.
	 */
	private long listedChanges;

	private volatile String listedRevision = "";

	/**
	 * Returns the list of all instances, updating it first if necessary.
	 * @return the current list
	 * @throws ProblemException if the data is not loaded yet, because an empty list would
	 * make clients drop all instances
	 */
	EurekaList list() {
		if (this.listedRevision.equals(revision())) {
			return this.list;
		}
		return update();
	}

	/**
	 * Returns the changes since a client last fetched the list, updating the list first
	 * if necessary.
	 * @param asOf the value of {@link #asOf()} at that time, or {@code null} if the
	 * client did not send it, which selects the changes of the last three minutes
	 * @return the changes, or {@link EurekaList#UNKNOWN_CHANGES} if the known changes do
	 * not reach back far enough, so that the client must fetch the whole list
	 * @throws ProblemException if the data is not loaded yet
	 */
	EurekaDocument changes(@Nullable Long asOf) {
		return list().changes(asOf, this.clock.millis());
	}

	/**
	 * Returns the time at which the list was last known to be up to date. This time is in
	 * the past while ZooKeeper is unreachable.
	 * @return the time in milliseconds since the epoch
	 */
	long asOf() {
		return this.clock.millis() - this.directory.age().toMillis();
	}

	/**
	 * Changes that arrive during the update trigger another update on the next request.
	 */
	private synchronized EurekaList update() {
		long now = this.clock.millis();
		String revision = revision();
		if (!revision.equals(this.listedRevision)) {
			List<EurekaInstance> removed = new ArrayList<>();
			List<EurekaInstance> added = new ArrayList<>();
			Set<String> withNewRecords = takeServicesWithNewRecords();
			Map<String, Service> next = new HashMap<>();
			for (ServiceCatalog.Entry service : this.directory.services().services()) {
				next.put(service.name(),
						refreshService(service.name(), withNewRecords.contains(service.name()), removed, added));
			}
			this.services.keySet().removeAll(next.keySet());
			this.services.forEach((name, service) -> {
				removed.addAll(service.converted().values());
				indexRegistrations(name, service.instances(), List.of());
			});
			this.services = next;
			this.list.applyChanges(removed, added, now);
			this.listedRevision = revision;
		}
		return this.list;
	}

	/**
	 * Deleted records are ignored, because their instances are either removed or kept as
	 * suspects, which remain listed because they may still be running.
	 */
	private Set<String> takeServicesWithNewRecords() {
		long since = this.listedChanges;
		this.listedChanges = this.states.changeCount();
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

	@SuppressWarnings("ReferenceEquality")
	private Service refreshService(String name, boolean hasNewRecords, List<EurekaInstance> removed,
			List<EurekaInstance> added) {
		List<Instance> instances = this.directory.instances(name).instances();
		Service before = this.services.get(name);
		if (before != null && before.instances() == instances && !hasNewRecords) {
			return before;
		}
		List<Instance> oldInstances = List.of();
		Map<String, EurekaInstance> old = new HashMap<>();
		if (before != null) {
			oldInstances = before.instances();
			old.putAll(before.converted());
		}
		indexRegistrations(name, oldInstances, instances);
		Map<String, EurekaInstance> converted = new HashMap<>();
		for (Instance instance : instances) {
			EurekaInstance each = converted.computeIfAbsent(instance.path(),
					(path) -> convert(instance, old.get(path)));
			if (each == old.get(instance.path())) {
				old.remove(instance.path());
			}
			else if (each != null) {
				added.add(each);
			}
		}
		removed.addAll(old.values());
		return new Service(instances, converted);
	}

	private String revision() {
		Problem.requireLoaded(this.directory.loaded() && this.states.loaded(), this.directory::refusal);
		return this.directory.revision() + "-" + this.states.changeCount();
	}

	/**
	 * Returns {@code null} if the instance has no address or port, or if its record has
	 * not arrived yet. Instances are compared by identity, so an instance that was
	 * changed and changed back counts as modified: a client may have received the
	 * intermediate state from another replica.
	 */
	@SuppressWarnings("ReferenceEquality")
	private @Nullable EurekaInstance convert(Instance instance, @Nullable EurekaInstance previous) {
		String id = instance.registrationId();
		boolean registeredByEureka = id != null && RegistrationKey.clientOf(id).equals(EurekaRegistration.CLIENT);
		long version = registeredByEureka ? this.states.version(instance) : 0;
		if (previous != null && previous.instance() == instance && previous.version() == version) {
			return previous;
		}
		if (instance.address() == null || instance.port() == null) {
			return null;
		}
		ClientState state = registeredByEureka ? this.states.state(instance) : null;
		JsonNode fields = null;
		String overrideText = null;
		if (!registeredByEureka) {
			fields = EurekaInstance.generateFields(instance, instance.address(), instance.port());
		}
		else if (state != null) {
			fields = state.fields();
			overrideText = state.overrideText();
		}
		if (fields == null && previous != null) {
			// A suspect instance no longer has a record, so keep its last fields.
			fields = previous.fields();
		}
		if (!(fields instanceof ObjectNode object)) {
			// An instance becomes visible shortly before its record.
			return null;
		}
		String action = (previous != null) ? EurekaInstance.MODIFIED : EurekaInstance.ADDED;
		return EurekaInstance.of(instance, version, object, overrideText, action);
	}

	/**
	 * Returns the document for a single instance, with the time of its last renewal.
	 * @param app the name of the application, or {@code null} for any application
	 * @param id the instance id
	 * @return the document, or {@code null} if there is no such instance
	 */
	@Nullable EurekaDocument instance(@Nullable String app, String id) {
		return list().findNewest(app, id)
			.map((each) -> EurekaDocument.of("instance", List.of(each),
					(access) -> each.jsonWithRenewalTime(renewedAt(each.instance()), access)))
			.orElse(null);
	}

	/**
	 * An instance with its own ZooKeeper session needs no heartbeats and has no record.
	 */
	private long renewedAt(Instance instance) {
		ClientState state = this.states.state(instance);
		return (state != null) ? state.renewedAt() : asOf();
	}

	/**
	 * The state of a service at the last update.
	 *
	 * @param converted the converted instances, by znode path
	 */
	private record Service(List<Instance> instances, Map<String, EurekaInstance> converted) {
	}

}
