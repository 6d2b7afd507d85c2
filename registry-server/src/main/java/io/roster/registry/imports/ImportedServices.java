package io.roster.registry.imports;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.roster.coordination.Subscription;
import io.roster.registry.check.CheckingReplicas;
import io.roster.registry.instance.ClientStates;
import io.roster.registry.instance.ClientStates.ClientState;
import io.roster.registry.instance.RegistrationKey;
import io.roster.registry.instance.Registrations;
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
class ImportedServices implements ClientStates.Listener, AutoCloseable {

	/** What was imported, by any replica. */
	private final Map<String, ClientState> imported = new ConcurrentHashMap<>();

	private final List<ImportedRegistry> registries;

	private final Subscription subscription;

	private volatile boolean loaded;

	ImportedServices(ImportProperties properties, Registrations registrations, CheckingReplicas replicas,
			ClientStates states, SslBundles bundles) {
		this.registries = properties.imports()
			.stream()
			.map((registry) -> new ImportedRegistry(registry, registry.client(bundles), registrations, replicas,
					this.imported.values()))
			.toList();
		this.subscription = this.registries.isEmpty() ? () -> {
		} : states.subscribe(this);
	}

	@Override
	public void changed(String registrationId, Supplier<@Nullable ClientState> state) {
		if (RegistrationKey.clientOf(registrationId).equals(RemoteService.CLIENT)) {
			ClientState now = state.get();
			if (now != null) {
				this.imported.put(registrationId, now);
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

	@EventListener(ApplicationReadyEvent.class)
	void start() {
		this.registries.forEach((registry) -> registry.start(() -> this.loaded));
	}

	@Override
	public void close() {
		this.subscription.close();
		this.registries.forEach(ImportedRegistry::close);
	}

}
