package io.roster.registry.instances.imports;

import java.time.Duration;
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

/**
 * The services of one other registry. One replica imports a service. While the registry
 * is away, its last instances stay.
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
	 * How many instances are written together. A round imports about one batch of new
	 * services, and writes one batch of each large service, so that changes of the other
	 * services do not wait for a whole import.
	 */
	private final int batchSize;

	/** How long instances stay if no replica renews them. */
	private final Duration ttl;

	private final TaskThread thread = new TaskThread("roster-import");

	/** The services that this replica has brought up to date before. */
	private final Set<String> followed = new HashSet<>();

	/** What * leaves out. A service stays here while its instances restart. */
	private final Set<String> own = new HashSet<>();

	private long renewed;

	ImportedRegistry(ImportProperties.Registry registry, BundleHttpClient http, Home home, int batchSize) {
		this.registry = registry;
		this.remote = (registry.isReserve() || registry.hasAll()) ? new StreamedRegistry(registry, http)
				: new PolledRegistry(registry, http);
		this.instances = new ImportedInstances(home.registrations(), home.registrations()::withdraw);
		this.home = home;
		this.batchSize = batchSize;
		// A centre may live on thousands of instances of its reserve.
		this.ttl = Duration.ofMinutes(registry.isReserve() ? 10 : 2);
		this.renewed = System.nanoTime() - this.ttl.toNanos();
	}

	void start(BooleanSupplier loaded) {
		this.thread.repeat(() -> {
			boolean hasWork = loaded.getAsBoolean();
			while (hasWork && !Thread.currentThread().isInterrupted()) {
				hasWork = round();
			}
		}, Duration.ofMillis((this.remote instanceof StreamedRegistry) ? 200 : 1_000));
	}

	/** Returns whether the next round should follow without a pause. */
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
			// Also between two services that answer slowly.
			renewIfDue(services, here);
			// Each replica asks, so that each can report a failure.
			Map<String, InstanceData> there = isOwn(service) ? Map.of() : this.remote.instances(service);
			Set<RegistrationKey> keys = here.getOrDefault(service, Set.of());
			if (!holds(service)) {
				this.instances.forget(keys);
			}
			else if (there != null && this.remote instanceof PolledRegistry
					&& Math.max(there.size(), keys.size()) <= this.batchSize) {
				// The next service may answer slowly.
				this.instances.takePart(registrations(service, there), keys);
			}
			else if (there != null) {
				lists.put(service, there);
			}
		}
		if (!this.registry.isReserve()) {
			return register(lists.keySet(), (service) -> lists.getOrDefault(service, Map.of()), here);
		}
		this.home.reserves().write(this.registry.reserve(), lists);
		return register(services, (service) -> copies(service, here.getOrDefault(service, Set.of())), here);
	}

	/** The key of an imported instance, whose record has these fields. */
	static RegistrationKey key(JsonNode fields) {
		return new RegistrationKey(RemoteRegistry.CLIENT, fields.path(FROM).asString(""), fields.path(ID).asString(""));
	}

	/** Leaves out the instances of other imports. */
	private Map<String, Set<RegistrationKey>> byService(Collection<RegistrationKey> keys) {
		String prefix = from("");
		return keys.stream()
			.filter((key) -> key.scope().startsWith(prefix))
			.collect(Collectors.groupingBy((key) -> key.scope().substring(prefix.length()), Collectors.toSet()));
	}

	/** The registry and the service, as a text that no other import has. */
	private String from(String service) {
		return this.registry.url() + (this.registry.isReserve() ? "#" + this.registry.reserve() : "") + " " + service;
	}

	private boolean holds(String service) {
		return this.home.holds().test("import " + from(service));
	}

	private void renewIfDue(Set<String> services, Map<String, Set<RegistrationKey>> here) {
		if (System.nanoTime() - this.renewed >= this.ttl.toNanos() / 6) {
			this.renewed = System.nanoTime();
			this.instances.renew(services.stream()
				.filter(this::holds)
				.flatMap((service) -> here.getOrDefault(service, Set.of()).stream())
				.toList());
		}
	}

	private boolean register(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> here) {
		ImportBatch batch = new ImportBatch(this.instances, this.batchSize);
		int firstImports = 0;
		boolean hasMore = false;
		for (String service : heldInOrder(services, lists, here)) {
			Set<RegistrationKey> keys = here.getOrDefault(service, Set.of());
			Map<String, InstanceData> there = lists.apply(service);
			if (firstImports >= this.batchSize && !there.isEmpty() && !this.followed.contains(service)) {
				continue;
			}
			firstImports += this.followed.add(service) ? there.size() : 0;
			if (isCurrent(keys, there)) {
				continue;
			}
			if (this.home.registrations().isCrowded()) {
				// Written at once, so that no more services lose copies than must.
				this.instances.takePart(registrations(service, there), keys);
			}
			else {
				hasMore |= batch.add(registrations(service, there), keys);
			}
		}
		batch.endRound();
		return hasMore || firstImports >= this.batchSize;
	}

	/** Most rounds change nothing, so they build no registrations. */
	private boolean isCurrent(Set<RegistrationKey> here, Map<String, InstanceData> there) {
		return here.size() == there.size()
				&& here.stream().allMatch((key) -> this.instances.has(key, there.get(key.id())));
	}

	/**
	 * Returns this replica's services, the smallest first. In a crowded list, the
	 * services with the most copies come first, because they must make room.
	 */
	private List<String> heldInOrder(Set<String> services, Function<String, Map<String, InstanceData>> lists,
			Map<String, Set<RegistrationKey>> here) {
		boolean isCrowded = this.home.registrations().isCrowded();
		List<String> held = services.stream().filter(this::holds).toList();
		Map<String, Integer> ranks = new HashMap<>();
		for (String service : held) {
			int copies = here.getOrDefault(service, Set.of()).size();
			ranks.put(service, isCrowded ? -copies : Math.max(copies, lists.apply(service).size()));
		}
		return held.stream().sorted(Comparator.comparingInt((service) -> ranks.getOrDefault(service, 0))).toList();
	}

	/** While a list is crowded, each round halves the copies of a service. */
	private Map<String, InstanceData> copies(String service, Set<RegistrationKey> here) {
		Map<String, InstanceData> copies = isAtHome(service) ? Map.of()
				: this.home.reserves().read(service, this.registry.reserve());
		if (this.home.registrations().isCrowded()) {
			// The next round asks for them again, and logs the refusal.
			copies = new HashMap<>(copies);
			here.stream().skip(here.size() / 2).map(RegistrationKey::id).forEach(copies::remove);
		}
		return copies;
	}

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
	 * Viewers get only Roster's own words: the text of an exception may have the token.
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
		this.remote.failures()
			.forEach((service, why) -> reasons.put(service, why.matches("its? [\\w ]+") ? why : SEE_LOG));
		String url = this.registry.url().toString();
		return reasons.entrySet().stream().map((each) -> new FailingImport(url, each.getKey(), each.getValue()));
	}

	private Stream<Instance> listed(String service) {
		return this.home.directory().instances(service).instances().stream();
	}

	private boolean isAtHome(String service) {
		return listed(service).anyMatch((instance) -> instance.routable() && !instance.suspect()
				&& !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY));
	}

	private Map<RegistrationKey, ClientRegistration> registrations(String service, Map<String, InstanceData> there) {
		String from = from(service);
		Map<RegistrationKey, ClientRegistration> all = new HashMap<>();
		there
			.forEach((id, data) -> all.put(new RegistrationKey(RemoteRegistry.CLIENT, from, id), new ClientRegistration(
					service, data, this.ttl, JsonNodeFactory.instance.objectNode().put(FROM, from).put(ID, id))));
		return all;
	}

	/** Empty for an import that is no reserve. */
	Optional<ReservesView.Centre> view() {
		if (!this.registry.isReserve() || !(this.remote instanceof StreamedRegistry stream)) {
			return Optional.empty();
		}
		String centre = this.registry.reserve();
		return Optional.of(new ReservesView.Centre(centre, stream.staleSince(),
				this.home.reserves()
					.services(centre)
					.stream()
					.map((service) -> new ReservesView.Service(service,
							this.home.reserves().read(service, centre).size(), !isAtHome(service)))
					.toList()));
	}

	@Override
	public void close() {
		this.thread.close();
		this.remote.close();
	}

	/**
	 * This registry.
	 *
	 * @param directory its lists
	 * @param registrations registers instances
	 * @param imported what any replica has imported
	 * @param reserves keeps the reserves
	 * @param holds whether a task with this name is this replica's
	 */
	record Home(Directory directory, Registrations registrations, Collection<RegistrationKey> imported,
			ReserveStore reserves, Predicate<String> holds) {

	}

}
