package io.roster.registry.instances.catalog;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceList;

/**
 * A thread-safe cache with one value for each service. A value is computed on demand from
 * the instances of the service, and is evicted when they change.
 *
 * @param <T> the type of the cached values
 */
public final class ServiceCache<T> {

	private final Directory directory;

	private final Function<List<Instance>, T> valueFactory;

	private final Map<String, Cached<T>> values = new ConcurrentHashMap<>();

	/**
	 * Creates a cache that subscribes to the directory, and evicts the value of a service
	 * at each of its events.
	 */
	public ServiceCache(Directory directory, Function<List<Instance>, T> valueFactory) {
		this.directory = directory;
		this.valueFactory = valueFactory;
		directory.subscribe((event) -> this.values.remove(event.service()));
	}

	/**
	 * Returns the value for the given revision of a service's list, computing it if
	 * necessary. The value of an empty or outdated list is not retained.
	 */
	public T get(ServiceList list) {
		Cached<T> cached = this.values.get(list.name());
		if (cached == null || !cached.revision().equals(list.revision())) {
			cached = new Cached<>(list.revision(), this.valueFactory.apply(list.instances()));
			this.values.put(list.name(), cached);
			// The eviction for a concurrent change may have run before the put.
			boolean hasChanged = !this.directory.instances(list.name()).revision().equals(list.revision());
			if (hasChanged || list.instances().isEmpty()) {
				this.values.remove(list.name(), cached);
			}
		}
		return cached.value();
	}

	private record Cached<T>(String revision, T value) {
	}

}
