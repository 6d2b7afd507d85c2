package io.roster.registry.imports;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.roster.coordination.znode.TaskThread;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.access.BundleHttpClient;
import io.roster.http.problem.ProblemException;
import io.roster.registry.check.CheckingReplicas;
import io.roster.registry.instance.ClientRegistration;
import io.roster.registry.instance.ClientStates.ClientState;
import io.roster.registry.instance.RegistrationKey;
import io.roster.registry.instance.RegistrationOwner;
import io.roster.registry.instance.Registrations;
import lombok.extern.slf4j.Slf4j;

/**
 * The services of one other registry. One replica imports a service. While the registry
 * is away, its last instances stay.
 */
@Slf4j
class ImportedRegistry implements AutoCloseable {

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	private final List<RemoteService> services;

	private final BundleHttpClient http;

	private final Registrations registrations;

	private final CheckingReplicas replicas;

	private final Collection<ClientState> imported;

	private final TaskThread thread;

	/** What this replica has registered. */
	private final Map<RegistrationKey, ClientRegistration> taken = new HashMap<>();

	/** What cannot be registered here. */
	private final Set<RegistrationKey> unusable = new HashSet<>();

	private final Set<RemoteService> failing = new HashSet<>();

	private long renewed = System.nanoTime();

	ImportedRegistry(ImportProperties.Registry registry, BundleHttpClient http, Registrations registrations,
			CheckingReplicas replicas, Collection<ClientState> imported) {
		this.services = registry.services().stream().map((name) -> new RemoteService(registry, name)).toList();
		this.http = http;
		this.registrations = registrations;
		this.replicas = replicas;
		this.imported = imported;
		this.thread = new TaskThread("roster-import");
	}

	void start(BooleanSupplier loaded) {
		this.thread.repeat(() -> {
			if (loaded.getAsBoolean()) {
				this.services.forEach(this::update);
			}
		}, PAUSE);
	}

	private boolean holds(RemoteService service) {
		return this.replicas.hold("import " + service.from());
	}

	private Set<RegistrationKey> here(RemoteService service) {
		return this.imported.stream().map(service::key).flatMap(Optional::stream).collect(Collectors.toSet());
	}

	private void update(RemoteService service) {
		// Also between two services that answer slowly.
		if (System.nanoTime() - this.renewed >= RENEWAL.toNanos()) {
			this.renewed = System.nanoTime();
			this.services.stream().filter(this::holds).map(this::here).forEach(this::renew);
		}
		if (!holds(service)) {
			// Another replica may change them now.
			this.taken.keySet().removeIf((key) -> key.scope().equals(service.from()));
			return;
		}
		try {
			Map<RegistrationKey, ClientRegistration> there = service.read(this.http.get());
			if (this.failing.remove(service)) {
				log.info("The instances of {} can be read from {} again", service.name(), service.registry().url());
			}
			take(there, here(service));
		}
		catch (IOException | RuntimeException ex) {
			if (this.failing.add(service)) {
				log.warn("The instances of {} cannot be read from {}, so the last ones stay: {}", service.name(),
						service.registry().url(), ex.toString());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** A heartbeat fails if the instance has just left. */
	private void renew(Set<RegistrationKey> keys) {
		CompletableFuture<?>[] heartbeats = keys.stream()
			.map((key) -> this.registrations.heartbeat(key, (fields) -> true, RegistrationOwner.SERVER))
			.toArray(CompletableFuture[]::new);
		boolean unused = CompletableFuture.allOf(heartbeats).handle((done, failure) -> failure == null).join();
	}

	/**
	 * New instances come first, so that the service is not empty in between. An instance
	 * that is gone may only have expired there, so an operator's status stays.
	 */
	private void take(Map<RegistrationKey, ClientRegistration> there, Set<RegistrationKey> here) {
		Map<RegistrationKey, CompletableFuture<?>> changes = new HashMap<>();
		there.forEach((key, registration) -> {
			if (!here.contains(key) || !registration.equals(this.taken.get(key))) {
				changes.put(key, CompletableFuture.completedFuture(registration)
					.thenCompose((instance) -> this.registrations.register(key, instance, RegistrationOwner.SERVER)));
			}
		});
		changes.forEach((key, change) -> {
			if (succeeds(key, change)) {
				this.taken.put(key, there.get(key));
			}
		});
		List<RegistrationKey> gone = here.stream().filter((key) -> !there.containsKey(key)).toList();
		Map<RegistrationKey, CompletableFuture<?>> removals = gone.stream()
			.collect(Collectors.toMap((key) -> key, (key) -> this.registrations.withdraw(key)));
		removals.forEach((key, removal) -> {
			if (succeeds(key, removal)) {
				this.taken.remove(key);
			}
		});
	}

	/** What has failed is tried again in the next round. */
	private boolean succeeds(RegistrationKey key, CompletableFuture<?> change) {
		try {
			change.join();
			return true;
		}
		catch (CompletionException ex) {
			if (!(ex.getCause() instanceof ProblemException || ex.getCause() instanceof InstanceTooLargeException)) {
				log.debug("The imported instance {} could not be changed", key, ex);
			}
			else if (this.unusable.add(key)) {
				log.warn("The instance {} of {} cannot be registered here: {}", key.id(), key.scope(),
						(ex.getCause() instanceof ProblemException refused) ? refused.getBody().getDetail()
								: ex.getCause().getMessage());
			}
			return false;
		}
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
