package io.roster.footprint;

import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** The report of one run. Its keys have the form {@code kind/name}. */
record Observations(Properties entries) {

	/** Returns the values of one kind by their names. */
	Map<String, String> of(String kind) {
		Map<String, String> values = new TreeMap<>();
		for (String key : this.entries.stringPropertyNames()) {
			if (key.startsWith(kind + "/")) {
				values.put(key.substring(kind.length() + 1), this.entries.getProperty(key));
			}
		}
		return values;
	}

	/** Returns the entries that the baseline does not have. */
	Map<String, String> added(String kind, Observations baseline) {
		Map<String, String> added = of(kind);
		added.keySet().removeAll(baseline.of(kind).keySet());
		return added;
	}

	/**
	 * Returns the entries of the baseline that have another value here, or are missing.
	 */
	Map<String, String> changed(String kind, Observations baseline) {
		Map<String, String> values = of(kind);
		Map<String, String> changed = new TreeMap<>();
		baseline.of(kind).forEach((name, before) -> {
			String after = values.getOrDefault(name, "missing");
			if (!after.equals(before)) {
				changed.put(name, after);
			}
		});
		return changed;
	}

	/** Returns the entries that were added, changed or removed. */
	Map<String, String> differences(String kind, Observations baseline) {
		Map<String, String> differences = added(kind, baseline);
		differences.putAll(changed(kind, baseline));
		return differences;
	}

}
