package io.roster.registry.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import io.roster.config.ConfigZnodes;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * The history records of an application and all its profiles, at one moment. No record
 * stores a step: the records that one transaction has created are one step.
 */
final class ApplicationHistory {

	private final String application;

	private final @Nullable String profile;

	private final List<PropertyHistory> properties = new ArrayList<>();

	/**
	 * Reads the records. Fails if they have not been loaded yet.
	 * @param context the name of an application, or with a profile, to see only the steps
	 * that have written this profile
	 */
	ApplicationHistory(ConfigTree tree, String context) {
		tree.requireLoadedValues();
		this.application = PropertyKey.withoutProfile(context);
		this.profile = PropertyKey.profileOf(context);
		Snapshot records = tree.records();
		for (Node each : records.children(ConfigTree.HISTORY_ROOT)) {
			if (each.name().equals(this.application) || each.name().startsWith(this.application + ",")) {
				for (Node folder : records.children(each.path())) {
					PropertyKey key = new PropertyKey(each.name(), ConfigZnodes.keyOf(folder.name()));
					this.properties.add(new PropertyHistory(key, folder.czxid(), readRecords(tree, records, folder)));
				}
			}
		}
		this.properties.sort(Comparator.comparing((PropertyHistory each) -> each.key().application())
			.thenComparing((each) -> each.key().key()));
	}

	private static NavigableMap<Integer, PropertyVersion> readRecords(ConfigTree tree, Snapshot records, Node folder) {
		NavigableMap<Integer, PropertyVersion> versions = new TreeMap<>();
		for (Node record : records.children(folder.path())) {
			PropertyVersion version = tree.parse(record);
			if (version != null && record.name().matches("v[01]\\d{9}")) {
				versions.put(Integer.parseInt(record.name().substring(1)), version);
			}
		}
		return versions;
	}

	/** Returns the name of the application, without a profile. */
	String application() {
		return this.application;
	}

	/** Returns the properties that have records, by profile and key. */
	List<PropertyHistory> properties() {
		return this.properties;
	}

	/** Returns the steps that were made through Roster, newest first. */
	List<Step> steps() {
		Map<Long, Step> steps = new TreeMap<>(Comparator.reverseOrder());
		for (PropertyHistory property : this.properties) {
			for (PropertyVersion each : property.records().values()) {
				String by = each.by();
				if (by != null) {
					Step step = steps.computeIfAbsent(Long.parseLong(each.version()),
							(version) -> new Step(each.version(), each.at(), by, each.reason(), new ArrayList<>()));
					step.changes()
						.add(new Step.Change(PropertyKey.profileOf(property.key().application()), property.key().key(),
								each.value() == null));
				}
			}
		}
		return steps.values().stream().filter(this::hasSelectedProfile).toList();
	}

	private boolean hasSelectedProfile(Step step) {
		return this.profile == null
				|| step.changes().stream().anyMatch((change) -> Objects.equals(change.profile(), this.profile));
	}

	/**
	 * The records of one property.
	 *
	 * @param key the property
	 * @param since the transaction in which its history began
	 * @param records the records that are left, by their sequence numbers. These begin at
	 * 0, so a missing number is a lost record
	 */
	record PropertyHistory(PropertyKey key, long since, NavigableMap<Integer, PropertyVersion> records) {

		/** Returns the sequence number of the step's record, or {@code null}. */
		@Nullable Integer numberOf(Step step) {
			for (Map.Entry<Integer, PropertyVersion> each : this.records.entrySet()) {
				if (each.getValue().by() != null && each.getValue().version().equals(step.version())) {
					return each.getKey();
				}
			}
			return null;
		}

		/** Returns whether a record of the step may be among the lost ones. */
		boolean mayHaveLost(Step step) {
			long version = Long.parseLong(step.version());
			if (this.since > version) {
				return false;
			}
			Map.Entry<Integer, PropertyVersion> oldest = this.records.firstEntry();
			return oldest == null || (oldest.getKey() > 0 && Long.parseLong(oldest.getValue().version()) > version);
		}

	}

}
