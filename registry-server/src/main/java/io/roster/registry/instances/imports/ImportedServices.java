package io.roster.registry.instances.imports;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.roster.coordination.Coordination;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.imports.ImportProperties.Registry;
import io.roster.registry.instances.model.RegistrationKey;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.Registrations;
import io.roster.registry.instances.replicas.ReplicaMembership;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Imports the instances of all configured remote registries, and reports the state of the
 * reserves, which are other data centres that serve as a fallback. Each registry has its
 * own thread, so that a slow registry does not delay the others.
 */
@Component
public class ImportedServices implements ClientStates.Listener, AutoCloseable {

	private static final int BATCH_SIZE = 1_000;

	private final Map<String, RegistrationKey> imported = new ConcurrentHashMap<>();

	private final List<ImportedRegistry> registries;

	private final List<Registry> settings;

	private final ImportShares shares;

	private final Directory directory;

	private final ReserveStore store;

	private final Subscription subscription;

	private final TaskThread thread = new TaskThread("roster-reserves");

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private ReservesView lastPublished = new ReservesView(List.of(), List.of());

	private final MultiGauge meter;

	/**
	 * The gauge value of each service with a reserve: 1 while the reserve is in use,
	 * otherwise 0.
	 */
	private volatile Map<String, Integer> reserveUsage = Map.of();

	private volatile boolean loaded;

	/**
	 * Sets up the gauge {@code roster.reserve.used}, the reserve store and an import for
	 * each configured registry, without starting the imports. Subscribes to the
	 * registrations only if there is an import, and otherwise treats them as loaded.
	 */
	ImportedServices(ImportProperties properties, Registrations registrations, ReplicaMembership replicas,
			ClientStates states, SslBundles bundles, Directory directory, Coordination coordination,
			MeterRegistry meters) {
		this.meter = MultiGauge.builder("roster.reserve.used")
			.description("1 while a service lives on its reserve")
			.register(meters);
		this.directory = directory;
		this.store = new ReserveStore(coordination, System::nanoTime);
		this.settings = properties.imports();
		this.shares = new ImportShares(replicas, System::nanoTime);
		ImportedRegistry.LocalRegistry local = new ImportedRegistry.LocalRegistry(directory, registrations,
				this.imported.values(), this.store, this.shares::isResponsibleFor);
		this.registries = properties.imports()
			.stream()
			.map((registry) -> new ImportedRegistry(registry, registry.createClient(bundles), local, BATCH_SIZE))
			.toList();
		this.loaded = this.registries.isEmpty();
		if (this.registries.isEmpty()) {
			this.subscription = () -> {
			};
		}
		else {
			this.subscription = states.subscribe(this);
		}
	}

	@Override
	public void changed(String registrationId, Supplier<@Nullable ClientState> state) {
		if (RegistrationKey.clientOf(registrationId).equals(RemoteRegistry.CLIENT)) {
			ClientState current = state.get();
			if (current != null) {
				this.imported.put(registrationId, ImportedRegistry.toKey(current.fields()));
			}
			else {
				this.imported.remove(registrationId);
			}
		}
	}

	@Override
	public void loaded() {
		this.loaded = true;
	}

	/**
	 * Returns whether the registrations, the reserves and the directory are all loaded.
	 */
	boolean isLoaded() {
		return this.loaded && this.store.isLoaded() && this.directory.loaded();
	}

	/**
	 * Starts the imports, and schedules the deletion of obsolete reserves and the
	 * periodic check for changes.
	 */
	@EventListener(ApplicationReadyEvent.class)
	void start() {
		this.settings.forEach(this.shares::offer);
		this.shares.refresh();
		this.registries.forEach((registry) -> registry.start(this::isLoaded));
		this.thread.repeat(this::deleteFormerReserves, Duration.ofSeconds(1));
		this.thread.repeat(this::publishChanges, Duration.ofSeconds(1));
	}

	private void deleteFormerReserves() {
		this.shares.refresh();
		this.store.deleteCentres((centre) -> !isOwnReserve(centre) && this.shares.isAbandoned(centre));
	}

	private boolean isOwnReserve(String centre) {
		return this.settings.stream().anyMatch((registry) -> registry.reserve().equals(centre));
	}

	/**
	 * Returns the reserves and the failing imports.
	 * @return the current state on this replica
	 */
	public ReservesView reserves() {
		return new ReservesView(
				this.registries.stream().flatMap((registry) -> registry.toReserveView().stream()).toList(),
				this.registries.stream().flatMap(ImportedRegistry::failures).toList());
	}

	/**
	 * Registers a listener for changes of the reserves and of the failing imports.
	 * @param listener the listener, which runs within a second of a change and must not
	 * block
	 * @return the subscription, which removes the listener when it is closed
	 */
	public Subscription onChange(Runnable listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void publishChanges() {
		boolean isKnown = isLoaded();
		ReservesView current = reserves();
		if (isKnown) {
			updateGauge(current);
		}
		if (!current.equals(this.lastPublished)) {
			this.lastPublished = current;
			this.listeners.forEach(Runnable::run);
		}
	}

	private void updateGauge(ReservesView reserves) {
		Set<String> before = this.reserveUsage.keySet();
		Map<String, Integer> values = new HashMap<>();
		for (ReservesView.Centre centre : reserves.centres()) {
			for (ReservesView.Service service : centre.services()) {
				int value = service.inUse() ? 1 : 0;
				values.merge(service.name(), value, Math::max);
			}
		}
		this.reserveUsage = values;
		if (!this.reserveUsage.keySet().equals(before)) {
			this.meter.register(this.reserveUsage.keySet().stream().map(this::createGaugeRow).toList());
		}
	}

	private MultiGauge.Row<?> createGaugeRow(String service) {
		return MultiGauge.Row.of(Tags.of("service", service), () -> this.reserveUsage.getOrDefault(service, 0));
	}

	/**
	 * Stops all imports and the notifications. The imported instances and the stored
	 * reserves remain.
	 */
	@Override
	public void close() {
		this.subscription.close();
		this.thread.close();
		this.registries.forEach(ImportedRegistry::close);
		this.store.close();
	}

}
