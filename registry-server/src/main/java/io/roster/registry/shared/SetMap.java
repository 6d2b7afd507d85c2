package io.roster.registry.shared;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A thread-safe map from each key to a set of values. A key is removed together with its
 * last value.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class SetMap<K, V> {

	private final Map<K, Set<V>> sets = new ConcurrentHashMap<>();

	public void add(K key, V value) {
		this.sets.compute(key, (same, others) -> {
			Set<V> all = (others != null) ? others : ConcurrentHashMap.newKeySet(1);
			all.add(value);
			return all;
		});
	}

	public void remove(K key, V value) {
		this.sets.computeIfPresent(key, (same, all) -> {
			boolean removed = all.remove(value);
			if (removed && all.isEmpty()) {
				return null;
			}
			return all;
		});
	}

	public Stream<V> get(K key) {
		return this.sets.getOrDefault(key, Set.of()).stream();
	}

}
