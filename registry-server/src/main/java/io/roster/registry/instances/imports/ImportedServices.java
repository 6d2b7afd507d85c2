package io.roster.registry.instances.imports;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.coordination.Coordination;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.check.CheckingReplicas;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.instances.registration.Registrations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Registers the instances of other registries here. Each registry has a thread, so that a
 * slow one does not delay the others.
 */
@Component
public class ImportedServices implements ClientStates.Listener, AutoCloseable {

	/** Until then, a replica with the settings before may write a reserve again. */
	private static final Duration ROLLING_UPDATE = Duration.ofMinutes(2);

	private static final int BATCH_SIZE = 1_000;

	/** What was imported, by any replica. */
	private final Map<String, RegistrationKey> imported = new ConcurrentHashMap<>();

	private final List<ImportedRegistry> registries;

	private final Set<String> centres;

	private final Directory directory;

	private final ReserveStore store;

	private final Subscription subscription;

	private final TaskThread thread = new TaskThread("roster-reserves");

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private ReservesView told = new ReservesView(List.of(), List.of());

	private final MultiGauge meter;

	/** For each service with a reserve, 1 while the service lives on it. */
	private volatile Map<String, Integer> used = Map.of();

	private volatile boolean loaded;

	ImportedServices(ImportProperties properties, Registrations registrations, CheckingReplicas replicas,
			ClientStates states, SslBundles bundles, Directory directory, Coordination coordination,
			MeterRegistry meters) {
		this.meter = MultiGauge.builder("roster.reserve.used")
			.description("1 while a service lives on its reserve")
			.register(meters);
		this.directory = directory;
		this.store = new ReserveStore(coordination);
		ImportedRegistry.Home home = new ImportedRegistry.Home(directory, registrations, this.imported.values(),
				this.store, replicas::hold);
		this.registries = properties.imports()
			.stream()
			.map((registry) -> new ImportedRegistry(registry, registry.client(bundles), home, BATCH_SIZE))
			.toList();
		this.centres = properties.imports().stream().map(Registry::reserve).collect(Collectors.toSet());
		this.loaded = this.registries.isEmpty();
		this.subscription = this.registries.isEmpty() ? () -> {
		} : states.subscribe(this);
	}

	@Override
	public void changed(String registrationId, Supplier<@Nullable ClientState> state) {
		if (RegistrationKey.clientOf(registrationId).equals(RemoteRegistry.CLIENT)) {
			ClientState now = state.get();
			this.imported.compute(registrationId,
					(id, key) -> (now != null) ? ImportedRegistry.key(now.fields()) : null);
		}
	}

	@Override
	public void loaded() {
		this.loaded = true;
	}

	boolean isLoaded() {
		return this.loaded && this.store.isLoaded() && this.directory.loaded();
	}

	@EventListener(ApplicationReadyEvent.class)
	void start() {
		this.registries.forEach((registry) -> registry.start(this::isLoaded));
		this.thread.runAfter(ROLLING_UPDATE, this::deleteFormerReserves);
		this.thread.repeat(this::tell, Duration.ofSeconds(1));
	}

	private void deleteFormerReserves() {
		if (!this.store.keepOnly(this.centres)) {
			this.thread.runAfter(ROLLING_UPDATE, this::deleteFormerReserves);
		}
	}

	/**
	 * The reserves as this replica knows them.
	 * @return a view
	 */
	public ReservesView reserves() {
		return new ReservesView(this.registries.stream().flatMap((registry) -> registry.view().stream()).toList(),
				this.registries.stream().flatMap(ImportedRegistry::failures).toList());
	}

	/**
	 * Follows the reserves.
	 * @param listener runs within a second of a change; it must not block
	 * @return ends it
	 */
	public Subscription onChange(Runnable listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void tell() {
		boolean isKnown = isLoaded();
		ReservesView now = reserves();
		if (isKnown) {
			measure(now);
		}
		if (!now.equals(this.told)) {
			this.told = now;
			this.listeners.forEach(Runnable::run);
		}
	}

	private void measure(ReservesView reserves) {
		Set<String> before = this.used.keySet();
		this.used = reserves.centres()
			.stream()
			.flatMap((centre) -> centre.services().stream())
			.collect(Collectors.toMap(ReservesView.Service::name, (service) -> service.inUse() ? 1 : 0, Math::max));
		if (!this.used.keySet().equals(before)) {
			this.meter.register(this.used.keySet().stream().map(this::row).toList());
		}
	}

	private MultiGauge.Row<?> row(String service) {
		return MultiGauge.Row.of(Tags.of("service", service), () -> this.used.getOrDefault(service, 0));
	}

	@Override
	public void close() {
		this.subscription.close();
		this.thread.close();
		this.registries.forEach(ImportedRegistry::close);
		this.store.close();
	}

}
