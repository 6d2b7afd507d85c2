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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.http.client.BundleHttpClient;
import io.roster.registry.instances.imports.ReservesView.FailingImport;
import io.roster.registry.instances.registration.ClientRegistration;
import io.roster.registry.instances.registration.ImportedInstances;
import io.roster.registry.instances.registration.RegistrationKey;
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
 * If the remote registry is a reserve, its instances are kept in the
 * {@link ReserveStore}. They are registered, as <em>copies</em>, only while a service has
 * no usable local instance.
 */
@Slf4j
final class ImportedRegistry implements AutoCloseable {

	private static final String FROM = "from";

	private static final String ID = "id";

	private static final String SEE_LOG = "see the log of registry-server";

	private final ImportProperties.Registry registry;

	private final RemoteRegistry remote;

	private final ImportedInstances instances;

	private final Home home;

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

	/** The services that this replica has brought up to date before. */
	private final Set<String> followed = new HashSet<>();

	/**
	 * The services that the wildcard excludes because they run locally. A service stays
	 * in this set while its instances restart.
	 */
	private final Set<String> own = new HashSet<>();

	private long renewed;

	ImportedRegistry(ImportProperties.Registry registry, BundleHttpClient http, Home home, int batchSize) {
		this.registry = registry;
		if (registry.isReserve() || registry.hasAll()) {
			this.remote = new StreamedRegistry(registry, http);
		}
		else {
			this.remote = new PolledRegistry(registry, http);
		}
		this.instances = new ImportedInstances(home.registrations(), home.registrations()::withdraw);
		this.home = home;
		this.batchSize = batchSize;
		// A data centre may depend on thousands of instances from its reserve.
		int ttlMinutes = registry.isReserve() ? 10 : 2;
		this.ttl = Duration.ofMinutes(ttlMinutes);
		this.renewed = System.nanoTime() - this.ttl.toNanos();
	}

	/**
	 * Starts the periodic import rounds on a background thread.
	 * @param loaded returns whether the local state is loaded; rounds are skipped until
	 * then
	 */
	void start(BooleanSupplier loaded) {
		long intervalMillis = (this.remote instanceof StreamedRegistry) ? 200 : 1_000;
		this.thread.repeat(() -> {
			boolean hasWork = loaded.getAsBoolean();
			while (hasWork && !Thread.currentThread().isInterrupted()) {
				hasWork = round();
			}
		}, Duration.ofMillis(intervalMillis));
	}

	/**
	 * Runs one import round. Reads the remote instances, and renews, registers or removes
	 * the imported instances of the services assigned to this replica. For a reserve,
	 * also updates the {@link ReserveStore}.
	 * @return whether work remains, so that the next round should follow without a pause
	 */
	boolean round() {
		Map<String, Set<RegistrationKey>> here = byService(this.home.imported());
		Set<String> services = new TreeSet<>(this.remote.services());
		if (this.remote instanceof StreamedRegistry) {
			services.addAll(here.keySet());
			services.addAll(this.home.reserves().services(this.registry.reserve()));
		}
		this.followed.retainAll(services);
		Map<String, Map<String, InstanceData>> lists = new HashMap<>();
		for (String service : services) {
			// Renew between services too, because each response may be slow.
			renewIfDue(services, here);
			// Every replica reads the service, so that every replica can report a
			// failure.
			Map<String, InstanceData> there = Map.of();
			if (!isOwn(service)) {
				there = this.remote.instances(service);
			}
			Set<RegistrationKey> keys = here.getOrDefault(service, Set.of());
			if (!holds(service)) {
				this.instances.forget(keys);
			}
			else if (there != null) {
				boolean fitsInOneBatch = Math.max(there.size(), keys.size()) <= this.batchSize;
				if (this.remote instanceof PolledRegistry && fitsInOneBatch) {
					// Write now, because polling the next service may be slow.
					this.instances.takePart(registrations(service, there), keys);
				}
				else {
					lists.put(service, there);
				}
			}
		}
		if (!this.registry.isReserve()) {
			return register(lists.keySet(), (service) -> lists.getOrDefault(service, Map.of()), here);
		}
		this.home.reserves().write(this.registry.reserve(), lists);
		return register(services, (service) -> copies(service, here.getOrDefault(service, Set.of())), here);
	}

	/**
	 * Returns the key of an imported instance, given the fields of its registration
	 * record.
	 */
	static RegistrationKey key(JsonNode fields) {
		return new RegistrationKey(RemoteRegistry.CLIENT, fields.path(FROM).asString(""), fields.path(ID).asString(""));
	}

	/**
	 * Groups the keys by service name, omitting the keys that belong to other imports.
	 */
	private Map<String, Set<RegistrationKey>> byService(Collection<RegistrationKey> keys) {
		String prefix = from("");
		return keys.stream()
			.filter((key) -> key.scope().startsWith(prefix))
			.collect(Collectors.groupingBy((key) -> key.scope().substring(prefix.length()), Collectors.toSet()));
	}

	/**
	 * Returns the scope of a service's registration keys. The scope consists of the
	 * registry's URL, the name of the reserve if any, and the service, and is unique to
	 * this import.
	 */
	private String from(String service) {
		if (this.registry.isReserve()) {
			return this.registry.url() + "#" + this.registry.reserve() + " " + service;
		}
		return this.registry.url() + " " + service;
	}

	/**
	 * Returns whether this replica is responsible for importing the service.
	 */
	private boolean holds(String service) {
		return this.home.holds().test("import " + from(service));
	}

	/**
	 * Renews the imported instances of the services assigned to this replica, if a sixth
	 * of the TTL has passed since the last renewal.
	 */
	private void renewIfDue(Set<String> services, Map<String, Set<RegistrationKey>> here) {
		if (System.nanoTime() - this.renewed >= this.ttl.toNanos() / 6) {
			this.renewed = System.nanoTime();
			this.instances.renew(services.stream()
				.filter(this::holds)
				.flatMap((service) -> here.getOrDefault(service, Set.of()).stream())
				.toList());
		}
	}

	/**
	 * Registers and removes instances in batches, so that the services assigned to this
	 * replica match the desired lists. After about one batch of first-time imports,
	 * defers further new services to the next round.
	 * @param services the services to consider
	 * @param lists returns the desired instances of a service, keyed by id
	 * @param here the keys of the instances already imported, by service
	 * @return whether work remains for an immediate next round
	 */
	private boolean register(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> here) {
		ImportBatch batch = new ImportBatch(this.instances, this.batchSize);
		int firstImports = 0;
		boolean hasMore = false;
		for (String service : heldInOrder(services, lists, here)) {
			Set<RegistrationKey> keys = here.getOrDefault(service, Set.of());
			Map<String, InstanceData> there = lists.apply(service);
			if (!this.followed.contains(service)) {
				if (firstImports >= this.batchSize && !there.isEmpty()) {
					continue;
				}
				this.followed.add(service);
				firstImports += there.size();
			}
			if (isCurrent(keys, there)) {
				continue;
			}
			if (this.home.registrations().isCrowded()) {
				// Write immediately, so that as few services as possible lose copies.
				this.instances.takePart(registrations(service, there), keys);
			}
			else {
				hasMore |= batch.add(registrations(service, there), keys);
			}
		}
		batch.endRound();
		return hasMore || firstImports >= this.batchSize;
	}

	/**
	 * Returns whether this replica has registered exactly the desired instances, with
	 * their current data. Most rounds change nothing, and this check saves them from
	 * building registrations.
	 */
	private boolean isCurrent(Set<RegistrationKey> here, Map<String, InstanceData> there) {
		return here.size() == there.size()
				&& here.stream().allMatch((key) -> this.instances.has(key, there.get(key.id())));
	}

	/**
	 * Returns the services assigned to this replica, smallest first. If a list of znodes
	 * in ZooKeeper is nearly full, the services with the most copies come first instead,
	 * because they must make room.
	 */
	private List<String> heldInOrder(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> here) {
		boolean isCrowded = this.home.registrations().isCrowded();
		List<String> held = services.stream().filter(this::holds).toList();
		Map<String, Integer> ranks = new HashMap<>();
		for (String service : held) {
			int copies = here.getOrDefault(service, Set.of()).size();
			if (isCrowded) {
				ranks.put(service, -copies);
			}
			else {
				ranks.put(service, Math.max(copies, lists.apply(service).size()));
			}
		}
		return held.stream().sorted(Comparator.comparingInt((service) -> ranks.getOrDefault(service, 0))).toList();
	}

	/**
	 * Returns the reserve instances that should be registered for a service, which are
	 * none while it has a usable local instance. If a list of znodes in ZooKeeper is
	 * nearly full, omits half of the currently registered copies, so that each round
	 * halves them.
	 */
	private Map<String, InstanceData> copies(String service, Set<RegistrationKey> here) {
		Map<String, InstanceData> copies = Map.of();
		if (!isAtHome(service)) {
			copies = this.home.reserves().read(service, this.registry.reserve());
		}
		if (this.home.registrations().isCrowded()) {
			// The next round tries to register the omitted copies, and logs the
			// rejection.
			copies = new HashMap<>(copies);
			List<RegistrationKey> surplus = here.stream().skip(here.size() / 2).toList();
			for (RegistrationKey key : surplus) {
				copies.remove(key.id());
			}
		}
		return copies;
	}

	/**
	 * Returns whether the wildcard excludes a service because it has, or once had, local
	 * instances. Remembers and logs a new exclusion. Reserves and explicitly named
	 * services are never excluded.
	 */
	private boolean isOwn(String service) {
		if (this.registry.isReserve() || this.registry.services().contains(service)) {
			return false;
		}
		boolean runsHere = listed(service)
			.anyMatch((each) -> !RegistrationKey.clientOf(each.registrationId()).equals(RemoteRegistry.CLIENT));
		if (runsHere && this.own.add(service)) {
			log.info("{} runs here, so * does not import it from {}. To import it, name it in roster.imports", service,
					this.registry.url());
		}
		return this.own.contains(service);
	}

	/**
	 * Returns the services that cannot be read, registered or completely stored as a
	 * reserve, each with a reason. Exception messages are replaced with a reference to
	 * the log, because viewers can read the result and a message may contain the token.
	 */
	Stream<FailingImport> failures() {
		Map<String, String> reasons = new TreeMap<>();
		for (String service : this.home.reserves().services(this.registry.reserve())) {
			int missing = this.home.reserves().missing(service, this.registry.reserve());
			if (missing > 0 && holds(service)) {
				reasons.put(service, missing + " of its instances do not fit into the 500 KB of a reserve");
			}
		}
		byService(this.instances.refused()).forEach((service, keys) -> reasons.put(service,
				keys.size() + " of its instances cannot be registered here, " + SEE_LOG));
		this.remote.failures().forEach((service, message) -> {
			boolean isOwnMessage = message.matches("its? [\\w ]+");
			String reason = isOwnMessage ? message : SEE_LOG;
			reasons.put(service, reason);
		});
		String url = this.registry.url().toString();
		return reasons.entrySet().stream().map((each) -> new FailingImport(url, each.getKey(), each.getValue()));
	}

	/**
	 * Returns the instances of a service in the local directory, including imported ones.
	 */
	private Stream<Instance> listed(String service) {
		return this.home.directory().instances(service).instances().stream();
	}

	/**
	 * Returns whether the service has a routable instance that is neither suspect nor a
	 * copy from a reserve.
	 */
	private boolean isAtHome(String service) {
		return listed(service).anyMatch((instance) -> instance.routable() && !instance.suspect()
				&& !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY));
	}

	/**
	 * Converts the remote instances of a service into registrations, without writing
	 * them.
	 */
	private Map<RegistrationKey, ClientRegistration> registrations(String service, Map<String, InstanceData> there) {
		String from = from(service);
		Map<RegistrationKey, ClientRegistration> all = new HashMap<>();
		there.forEach((id, data) -> {
			RegistrationKey key = new RegistrationKey(RemoteRegistry.CLIENT, from, id);
			ObjectNode fields = JsonNodeFactory.instance.objectNode().put(FROM, from).put(ID, id);
			all.put(key, new ClientRegistration(service, data, this.ttl, fields));
		});
		return all;
	}

	/**
	 * Returns the API view of the remote data centre and its services, or an empty result
	 * if this import is not a reserve.
	 */
	Optional<ReservesView.Centre> view() {
		if (!this.registry.isReserve() || !(this.remote instanceof StreamedRegistry stream)) {
			return Optional.empty();
		}
		String centre = this.registry.reserve();
		Instant staleSince = stream.staleSince();
		ReserveStore store = this.home.reserves();
		List<ReservesView.Service> services = store.services(centre)
			.stream()
			.map((service) -> new ReservesView.Service(service, store.read(service, centre).size(), !isAtHome(service)))
			.toList();
		return Optional.of(new ReservesView.Centre(centre, staleSince, services));
	}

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
	 * @param holds tests whether the task with a given name is assigned to this replica
	 */
	record Home(Directory directory, Registrations registrations, Collection<RegistrationKey> imported,
			ReserveStore reserves, Predicate<String> holds) {

	}

}
