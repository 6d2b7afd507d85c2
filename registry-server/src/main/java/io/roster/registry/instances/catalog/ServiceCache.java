package io.roster.registry.instances.catalog;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceList;

/**
 * A value for each service, which is made of its instances when somebody asks, and kept
 * until they change. Thread-safe.
 *
 * @param <T> the values
 */
public final class ServiceCache<T> {

	private final Directory directory;

	private final Function<List<Instance>, T> make;

	private final Map<String, Cached<T>> values = new ConcurrentHashMap<>();

	public ServiceCache(Directory directory, Function<List<Instance>, T> make) {
		this.directory = directory;
		this.make = make;
		directory.subscribe((event) -> this.values.remove(event.service()));
	}

	public T of(ServiceList list) {
		Cached<T> cached = this.values.get(list.name());
		if (cached == null || !cached.revision().equals(list.revision())) {
			cached = new Cached<>(list.revision(), this.make.apply(list.instances()));
			this.values.put(list.name(), cached);
			// The event of a change may have come before the put.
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
