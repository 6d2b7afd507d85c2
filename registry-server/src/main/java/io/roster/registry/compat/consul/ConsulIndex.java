package io.roster.registry.compat.consul;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.coordination.Mirror;
import io.roster.coordination.Subscription;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceEvent;
import io.roster.registry.shared.SetMap;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Numbers the changes, as Consul's clients need it: the number of a service grows with
 * each of its changes, and is never 0. It is the transaction of the change, so that the
 * replicas agree. What is no change in ZooKeeper, as an instance that is given up after a
 * while, gets the next number. Thread-safe.
 */
@Component
class ConsulIndex {

	/** In the place of a service, it means all of them. */
	static final String ALL = "";

	/** Bounds {@link #changedServices} while no client asks. */
	private static final int MOST_CHANGED_SERVICES = 10_000;

	private final Directory directory;

	private final Mirror instances;

	/**
	 * By the name of a service in lower case, its last change. Services without instances
	 * are not here.
	 */
	private final Map<String, Long> services = new HashMap<>();

	/**
	 * By a name in lower case, the services that have instances and this name in any
	 * case.
	 */
	private final SetMap<String, String> names = new SetMap<>();

	private final SetMap<String, Runnable> waiting = new SetMap<>();

	private @Nullable Set<String> changedServices;

	/** Where this replica has begun to see changes; 0 before that. */
	private long begin;

	private long newest;

	/**
	 * The last change of any service without instances. It counts for all of these, as in
	 * Consul, so that the number of a service that comes back is greater than before.
	 */
	private long newestWithoutInstances;

	ConsulIndex(Directory directory, @Qualifier("rosterDiscoveryMirror") Mirror instances, ConsulClients clients) {
		this.directory = directory;
		this.instances = instances;
		clients.subscribe(this::changed);
		directory.subscribe((event) -> {
			if (event instanceof ServiceEvent.Snapshot) {
				updateName(event.service());
			}
			else {
				changed(event.service());
			}
		});
	}

	private void changed(String name) {
		String service = name.toLowerCase(Locale.ROOT);
		synchronized (this) {
			begin();
			this.newest = Math.max(this.newest + 1, this.instances.snapshot().revision());
			this.services.put(ALL, this.newest);
			updateName(name);
			if (names(service).isEmpty()) {
				this.services.remove(service);
				this.newestWithoutInstances = this.newest;
			}
			else {
				this.services.put(service, this.newest);
			}
		}
		Stream.of(service, ALL).flatMap(this.waiting::get).forEach(Runnable::run);
	}

	private synchronized void updateName(String name) {
		if (this.changedServices != null) {
			this.changedServices.add(name);
			if (this.changedServices.size() > MOST_CHANGED_SERVICES) {
				this.changedServices = null;
			}
		}
		if (this.directory.instances(name).instances().isEmpty()) {
			this.names.remove(name.toLowerCase(Locale.ROOT), name);
		}
		else {
			this.names.add(name.toLowerCase(Locale.ROOT), name);
		}
	}

	/**
	 * Returns the services that have changed since the last call. Only
	 * {@link ConsulOverview} may call this method.
	 * @return the names, or {@code null} if any service may have changed
	 */
	synchronized @Nullable Set<String> takeChangedServices() {
		Set<String> taken = this.changedServices;
		this.changedServices = new HashSet<>();
		return taken;
	}

	/** The services that have this name in upper or lower case. */
	synchronized List<String> names(String name) {
		begin();
		return this.names.get(name.toLowerCase(Locale.ROOT)).sorted().toList();
	}

	/** What changed before this replica has started may have changed just then. */
	private synchronized long begin() {
		if (this.begin == 0 && this.directory.loaded()) {
			this.begin = Math.max(1, this.instances.snapshot().revision());
			this.newest = Math.max(this.newest, this.begin);
			// The first events of the directory may still be on their way.
			this.directory.services().services().forEach((service) -> updateName(service.name()));
		}
		return Math.max(1, this.begin);
	}

	/** The last change of a service, whose name is in lower case. */
	synchronized long of(String service) {
		return Math.max(begin(), this.services.getOrDefault(service, this.newestWithoutInstances));
	}

	/** The last change of all. */
	synchronized long newest() {
		begin();
		return Math.max(this.newest, this.instances.snapshot().revision());
	}

	/**
	 * Waits for a change.
	 * @param service the name of the service in lower case
	 * @param listener called after each change, on the thread that has found it
	 * @return ends the subscription when it is closed
	 */
	Subscription subscribe(String service, Runnable listener) {
		this.waiting.add(service, listener);
		return () -> this.waiting.remove(service, listener);
	}

}
