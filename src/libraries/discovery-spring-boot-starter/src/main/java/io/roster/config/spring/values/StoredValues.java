package io.roster.config.spring.values;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.roster.config.spring.values.ValueHistory.Version;

/**
 * A snapshot of the values in ZooKeeper.
 * <p>
 * A value counts as deleted only if it is missing from the same data tree that contained
 * it. If the ensemble loses its data, the value is therefore retained until a restore has
 * written it again.
 *
 * @param values the values, by key
 * @param lost the keys of the values that are retained from an earlier data tree
 * @param treeMarkers markers that identify the data tree: the session, and the creation
 * of the contexts, of their top-level znodes and of Roster's own. No marker survives a
 * loss of all data
 * @param revision the id of the last transaction that changed a value
 * @param mayBeForeign whether some values come from a file that does not name its
 * ensemble. Another ensemble's tree markers look like a loss of data
 */
public record StoredValues(Map<ValueAddress, StoredValue> values, Set<ValueAddress> lost, Set<String> treeMarkers,
		long revision, boolean mayBeForeign) {

	public static final StoredValues NONE = new StoredValues(Map.of(), Set.of(), Set.of(), 0, false);

	/** The beginning of the tree marker that numbers the sessions of this process. */
	public static final String SESSION_MARKER = "session ";

	/** Returns whether this process has read the values from ZooKeeper. */
	public boolean isFromZooKeeper() {
		return this.treeMarkers.stream().anyMatch((marker) -> marker.startsWith(SESSION_MARKER));
	}

	/** Returns the tree markers that also have a meaning for another process. */
	public List<String> lastingTreeMarkers() {
		return this.treeMarkers.stream().filter((marker) -> !marker.startsWith(SESSION_MARKER)).toList();
	}

	/** Returns a snapshot that has only the values of the given contexts. */
	public StoredValues limitedTo(Set<String> contexts) {
		Map<ValueAddress, StoredValue> kept = new HashMap<>(this.values);
		kept.keySet().removeIf((key) -> !contexts.contains(key.context()));
		Set<ValueAddress> keptLost = new HashSet<>(this.lost);
		keptLost.retainAll(kept.keySet());
		return new StoredValues(kept, keptLost, this.treeMarkers, this.revision, this.mayBeForeign);
	}

	/**
	 * Creates the next snapshot from newly read values. A missing value is retained and
	 * marked as lost if it was already lost, or if the old and new data trees share no
	 * marker. A new, empty parent of a lost value is ignored, because it belongs to a
	 * restore in progress. The first read retains values that may be foreign only if it
	 * has found no value at all.
	 * @param found the values that were read. The map is modified, and becomes part of
	 * the result
	 * @param newMarkers the markers of the data tree that was read
	 * @param newRevision the revision of the new snapshot
	 */
	public StoredValues next(Map<ValueAddress, StoredValue> found, Set<String> newMarkers, long newRevision) {
		if (this.mayBeForeign && !isFromZooKeeper() && !found.isEmpty()) {
			return NONE.next(found, newMarkers, newRevision);
		}
		boolean treeReplaced = Collections.disjoint(this.treeMarkers, newMarkers);
		Set<ValueAddress> possiblyLost = treeReplaced ? this.values.keySet() : this.lost;
		Set<ValueAddress> missing = new HashSet<>(possiblyLost);
		missing.removeAll(found.keySet());
		// A restore creates a parent znode before its children, so the parent briefly
		// looks like an empty value.
		found.entrySet().removeIf((entry) -> isNewEmptyParent(entry.getKey(), entry.getValue(), missing));
		missing.forEach((key) -> found.put(key, Objects.requireNonNull(this.values.get(key))));
		return new StoredValues(found, missing, newMarkers, newRevision, this.mayBeForeign && !missing.isEmpty());
	}

	private boolean isNewEmptyParent(ValueAddress key, StoredValue value, Set<ValueAddress> missing) {
		if (!value.text().isEmpty() || this.values.containsKey(key)) {
			return false;
		}
		return missing.stream().anyMatch((missingKey) -> key.name().isAncestorOf(missingKey.name()));
	}

	/**
	 * Returns a new, mutable map with the current version of each value, including the
	 * lost ones. A version consists of the text and the zxid.
	 */
	public Map<ValueAddress, Version> versions() {
		Map<ValueAddress, Version> versions = new HashMap<>();
		this.values.forEach((key, value) -> versions.put(key, new Version(value.text(), value.zxid())));
		return versions;
	}

	/**
	 * A value, with the id and time of the transaction that wrote it.
	 */
	public record StoredValue(String text, long zxid, Instant time) {
	}

}
