package io.roster.registry.instances.imports;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.http.client.BundleHttpClient;
import io.roster.registry.instances.imports.ReservesView.FailingImport;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.Registrations;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the services of one remote registry in periodic rounds. Each service is
 * imported by one replica. While the remote registry is unreachable, its last known
 * instances stay registered.
 * <p>
 * If the remote registry is a reserve (a fallback data centre), its instances are kept in
 * the {@link ReserveStore}. They are registered, as <em>copies</em>, only while a service
 * has no usable local instance.
 */
@Slf4j
final class ImportedRegistry implements AutoCloseable {

	private static final String FROM = "from";

	private static final String ID = "id";

	private static final String SEE_LOG = "see the log of registry-server";

	private final ImportProperties.Registry registry;

	private final RemoteRegistry remote;

	private final ImportedInstances instances;

	private final LocalRegistry local;

	/**
	 * The number of instances that are written together. A round imports about one batch
	 * of new services, and writes one batch of each large service, so that changes of the
	 * other services do not wait for a whole import.
	 */
	private final int batchSize;

	/**
	 * The time for which imported instances stay registered if no replica renews them.
	 */
	private final Duration ttl;

	private final TaskThread thread = new TaskThread("roster-import");

	private final Set<String> importedBefore = new HashSet<>();

	/**
	 * The services that the wildcard excludes because they run locally. A service stays
	 * in this set while its instances restart.
	 */
	private final Set<String> localServices = new HashSet<>();

	private long lastRenewalNanos;

	/**
	 * Prepares the import without starting it. A reserve or a wildcard import reads the
	 * remote event stream, and any other import polls. Imported instances have a TTL of
	 * ten minutes for a reserve, and of two minutes otherwise.
	 */
	ImportedRegistry(ImportProperties.Registry registry, BundleHttpClient http, LocalRegistry local, int batchSize) {
		this.registry = registry;
		if (registry.isReserve() || registry.importsAll()) {
			this.remote = new StreamedRegistry(registry, http);
		}
		else {
			this.remote = new PolledRegistry(registry, http);
		}
		this.instances = new ImportedInstances(local.registrations(), local.registrations()::withdraw);
		this.local = local;
		this.batchSize = batchSize;
		// A data centre may depend on thousands of instances from its reserve.
		int ttlMinutes = registry.isReserve() ? 10 : 2;
		this.ttl = Duration.ofMinutes(ttlMinutes);
		this.lastRenewalNanos = System.nanoTime() - this.ttl.toNanos();
	}

	/**
	 * Starts the import rounds on a background thread, every 200 ms for a streamed
	 * registry and every second for a polled one. Rounds follow each other without a
	 * pause while work remains.
	 * @param loaded returns whether the local state is loaded; rounds are skipped until
	 * then
	 */
	void start(BooleanSupplier loaded) {
		long intervalMillis = (this.remote instanceof StreamedRegistry) ? 200 : 1_000;
		this.thread.repeat(() -> {
			boolean hasWork = loaded.getAsBoolean();
			while (hasWork && !Thread.currentThread().isInterrupted()) {
				hasWork = runRound();
			}
		}, Duration.ofMillis(intervalMillis));
	}

	/**
	 * Runs one import round. Reads the remote instances, and renews, registers or removes
	 * the imported instances of the services assigned to this replica. A service that
	 * cannot be read keeps its last instances, and one that the wildcard excludes as
	 * local loses its imported instances. For a reserve, writes the lists to the
	 * {@link ReserveStore}, and registers copies only for services without a usable local
	 * instance.
	 * @return whether work remains, so that the next round should follow without a pause
	 */
	boolean runRound() {
		Map<String, Set<RegistrationKey>> registered = groupByService(this.local.imported());
		Set<String> services = new TreeSet<>(this.remote.services());
		if (this.remote instanceof StreamedRegistry) {
			services.addAll(registered.keySet());
			services.addAll(this.local.reserves().services(this.registry.reserve()));
		}
		this.importedBefore.retainAll(services);
		Map<String, Map<String, InstanceData>> lists = new HashMap<>();
		for (String service : services) {
			// Renew between services too, because each response may be slow.
			renewIfDue(services, registered);
			// Every replica reads the service, so that every replica can report a
			// failure.
			Map<String, InstanceData> desired = Map.of();
			if (!isExcludedAsLocal(service)) {
				desired = this.remote.instances(service);
			}
			Set<RegistrationKey> keys = registered.getOrDefault(service, Set.of());
			if (!isResponsibleFor(service)) {
				this.instances.forget(keys);
			}
			else if (desired != null) {
				boolean fitsInOneBatch = Math.max(desired.size(), keys.size()) <= this.batchSize;
				if (this.remote instanceof PolledRegistry && fitsInOneBatch) {
					// Write now, because polling the next service may be slow.
					this.instances.reconcile(toRegistrations(service, desired), keys);
				}
				else {
					lists.put(service, desired);
				}
			}
		}
		if (!this.registry.isReserve()) {
			return reconcile(lists.keySet(), (service) -> lists.getOrDefault(service, Map.of()), registered);
		}
		this.local.reserves().write(this.registry.reserve(), lists);
		return reconcile(services,
				(service) -> selectReserveCopies(service, registered.getOrDefault(service, Set.of())), registered);
	}

	/**
	 * Returns the key of an imported instance, given the fields of its registration
	 * record.
	 */
	static RegistrationKey toKey(JsonNode fields) {
		return new RegistrationKey(RemoteRegistry.CLIENT, fields.path(FROM).asString(""), fields.path(ID).asString(""));
	}

	private Map<String, Set<RegistrationKey>> groupByService(Collection<RegistrationKey> keys) {
		String prefix = this.registry.scopeOf("");
		return keys.stream()
			.filter((key) -> key.scope().startsWith(prefix))
			.collect(Collectors.groupingBy((key) -> key.scope().substring(prefix.length()), Collectors.toSet()));
	}

	private boolean isResponsibleFor(String service) {
		return this.local.isResponsibleFor().test(this.registry, service);
	}

	private void renewIfDue(Set<String> services, Map<String, Set<RegistrationKey>> registered) {
		if (System.nanoTime() - this.lastRenewalNanos >= this.ttl.toNanos() / 6) {
			this.lastRenewalNanos = System.nanoTime();
			this.instances.renew(services.stream()
				.filter(this::isResponsibleFor)
				.flatMap((service) -> registered.getOrDefault(service, Set.of()).stream())
				.toList());
		}
	}

	/** Returns whether work remains for an immediate next round. */
	private boolean reconcile(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> registered) {
		ImportBatch batch = new ImportBatch(this.instances, this.batchSize);
		int firstImports = 0;
		boolean hasMore = false;
		for (String service : sortAssignedServices(services, lists, registered)) {
			Set<RegistrationKey> keys = registered.getOrDefault(service, Set.of());
			Map<String, InstanceData> desired = lists.apply(service);
			if (!this.importedBefore.contains(service)) {
				if (firstImports >= this.batchSize && !desired.isEmpty()) {
					continue;
				}
				this.importedBefore.add(service);
				firstImports += desired.size();
			}
			if (isUpToDate(keys, desired)) {
				continue;
			}
			if (this.local.registrations().isCrowded()) {
				// Write immediately, so that as few services as possible lose copies.
				this.instances.reconcile(toRegistrations(service, desired), keys);
			}
			else {
				hasMore |= batch.add(toRegistrations(service, desired), keys);
			}
		}
		batch.endRound();
		return hasMore || firstImports >= this.batchSize;
	}

	/**
	 * Most rounds change nothing, and this check saves them from building registrations.
	 */
	private boolean isUpToDate(Set<RegistrationKey> registered, Map<String, InstanceData> desired) {
		return registered.size() == desired.size()
				&& registered.stream().allMatch((key) -> this.instances.hasImported(key, desired.get(key.id())));
	}

	/**
	 * If a list of znodes in ZooKeeper is nearly full, the services with the most copies
	 * come first, because they must make room.
	 */
	private List<String> sortAssignedServices(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> registered) {
		boolean isCrowded = this.local.registrations().isCrowded();
		List<String> assigned = services.stream().filter(this::isResponsibleFor).toList();
		Map<String, Integer> ranks = new HashMap<>();
		for (String service : assigned) {
			int copies = registered.getOrDefault(service, Set.of()).size();
			if (isCrowded) {
				ranks.put(service, -copies);
			}
			else {
				ranks.put(service, Math.max(copies, lists.apply(service).size()));
			}
		}
		return assigned.stream().sorted(Comparator.comparingInt((service) -> ranks.getOrDefault(service, 0))).toList();
	}

	private Map<String, InstanceData> selectReserveCopies(String service, Set<RegistrationKey> registered) {
		Map<String, InstanceData> copies = Map.of();
		if (!hasUsableLocalInstance(service)) {
			copies = this.local.reserves().read(service, this.registry.reserve());
		}
		if (this.local.registrations().isCrowded()) {
			// The next round tries to register the omitted copies, and logs the
			// rejection.
			copies = new HashMap<>(copies);
			List<RegistrationKey> surplus = registered.stream().skip(registered.size() / 2).toList();
			for (RegistrationKey key : surplus) {
				copies.remove(key.id());
			}
		}
		return copies;
	}

	private boolean isExcludedAsLocal(String service) {
		if (this.registry.isReserve() || this.registry.services().contains(service)) {
			return false;
		}
		boolean runsHere = listInstances(service)
			.anyMatch((each) -> !RegistrationKey.clientOf(each.registrationId()).equals(RemoteRegistry.CLIENT));
		if (runsHere && this.localServices.add(service)) {
			log.info("{} runs here, so * does not import it from {}. To import it, name it in roster.imports", service,
					this.registry.url());
		}
		return this.localServices.contains(service);
	}

	/**
	 * Returns the services that cannot be read, registered or completely stored as a
	 * reserve, with one reason each. An incomplete reserve is reported only by the
	 * responsible replica. Exception messages other than Roster's own, such as "it
	 * answers 503", are replaced with a reference to the log, because viewers can read
	 * the result and a message may contain the token.
	 */
	Stream<FailingImport> failures() {
		Map<String, String> reasons = new TreeMap<>();
		for (String service : this.local.reserves().services(this.registry.reserve())) {
			int missing = this.local.reserves().countOmittedInstances(service, this.registry.reserve());
			if (missing > 0 && isResponsibleFor(service)) {
				reasons.put(service, missing + " of its instances do not fit into the 500 KB of a reserve");
			}
		}
		groupByService(this.instances.refused()).forEach((service, keys) -> reasons.put(service,
				keys.size() + " of its instances cannot be registered here, " + SEE_LOG));
		this.remote.failures().forEach((service, message) -> {
			boolean isOwnMessage = message.matches("its? [\\w ]+");
			String reason = isOwnMessage ? message : SEE_LOG;
			reasons.put(service, reason);
		});
		String url = this.registry.url().toString();
		return reasons.entrySet().stream().map((each) -> new FailingImport(url, each.getKey(), each.getValue()));
	}

	private Stream<Instance> listInstances(String service) {
		return this.local.directory().instances(service).instances().stream();
	}

	private boolean hasUsableLocalInstance(String service) {
		return listInstances(service).anyMatch((instance) -> instance.routable() && !instance.suspect()
				&& !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY));
	}

	private Map<RegistrationKey, ClientRegistration> toRegistrations(String service,
			Map<String, InstanceData> desired) {
		String scope = this.registry.scopeOf(service);
		Map<RegistrationKey, ClientRegistration> all = new HashMap<>();
		desired.forEach((id, data) -> {
			RegistrationKey key = new RegistrationKey(RemoteRegistry.CLIENT, scope, id);
			ObjectNode fields = JsonNodeFactory.instance.objectNode().put(FROM, scope).put(ID, id);
			all.put(key, new ClientRegistration(service, data, this.ttl, fields));
		});
		return all;
	}

	/**
	 * Returns the API view of the remote data centre and its services, or an empty result
	 * if this import is not a reserve.
	 */
	Optional<ReservesView.Centre> toReserveView() {
		if (!this.registry.isReserve() || !(this.remote instanceof StreamedRegistry stream)) {
			return Optional.empty();
		}
		String centre = this.registry.reserve();
		Instant staleSince = stream.staleSince();
		ReserveStore store = this.local.reserves();
		List<ReservesView.Service> services = store.services(centre)
			.stream()
			.map((service) -> new ReservesView.Service(service, store.read(service, centre).size(),
					!hasUsableLocalInstance(service)))
			.toList();
		return Optional.of(new ReservesView.Centre(centre, staleSince, services));
	}

	/**
	 * Stops the rounds and closes the connection to the remote registry, without removing
	 * the imported instances.
	 */
	@Override
	public void close() {
		this.thread.close();
		this.remote.close();
	}

	/**
	 * The parts of the local registry that an import uses.
	 *
	 * @param directory the local lists of instances
	 * @param registrations registers the imported instances
	 * @param imported the keys of the instances that any replica has imported
	 * @param reserves the store of the reserves
	 * @param isResponsibleFor tests whether a service of an import is assigned to this
	 * replica
	 */
	record LocalRegistry(Directory directory, Registrations registrations, Collection<RegistrationKey> imported,
			ReserveStore reserves, BiPredicate<ImportProperties.Registry, String> isResponsibleFor) {

	}

}
