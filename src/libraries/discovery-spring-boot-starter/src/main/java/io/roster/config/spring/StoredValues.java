package io.roster.config.spring;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.roster.config.spring.ValueHistory.Version;

/**
 * The values in ZooKeeper at one moment.
 * <p>
 * A value is deleted only if it is missing in a tree that had it. So it stays while an
 * empty ensemble waits for its restore, and until the restore reaches it.
 *
 * @param values by key
 * @param lost the keys whose values are from an earlier tree
 * @param tree identifies the tree: the session, and the creations of the contexts and
 * their top znodes. None of them outlives a loss of all data
 * @param revision the last transaction that has changed one of them
 */
record StoredValues(Map<ValueAddress, Stored> values, Set<ValueAddress> lost, Set<String> tree, long revision) {

	static final StoredValues NONE = new StoredValues(Map.of(), Set.of(), Set.of(), 0);

	/** What was found in a tree, and what stays of these values. */
	StoredValues next(Map<ValueAddress, Stored> found, Set<String> now, long newest) {
		Set<ValueAddress> missing = new HashSet<>(
				Collections.disjoint(this.tree, now) ? this.values.keySet() : this.lost);
		missing.removeAll(found.keySet());
		// A restore creates a folder before its children.
		found.entrySet()
			.removeIf((each) -> each.getValue().text().isEmpty() && !this.values.containsKey(each.getKey())
					&& missing.stream().anyMatch((key) -> each.getKey().name().isAncestorOf(key.name())));
		missing.forEach((key) -> found.put(key, Objects.requireNonNull(this.values.get(key))));
		return new StoredValues(found, missing, now, newest);
	}

	Map<ValueAddress, Version> versions() {
		Map<ValueAddress, Version> versions = new HashMap<>();
		this.values.forEach((key, value) -> versions.put(key, new Version(value.text(), value.zxid())));
		return versions;
	}

	/** A value, the transaction that wrote it, and when. */
	record Stored(String text, long zxid, Instant time) {
	}

}
