package io.roster.registry.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import io.roster.coordination.Snapshot;
import io.roster.registry.config.file.FileSelection;
import io.roster.registry.config.usage.ContextUsage;
import io.roster.registry.config.usage.RefusedValue;
import io.roster.registry.config.usage.ReportedReason;
import io.roster.registry.config.usage.Reports;
import io.roster.registry.config.usage.Usage;
import io.roster.registry.config.usage.UsageView;
import io.roster.registry.shared.secrets.SecretAccess;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Builds the views that combine the stored values with the usage that the instances
 * report.
 */
@Component
@RequiredArgsConstructor
public class ConfigViews {

	private static final int MAX_LISTED_REFUSALS = 20;

	/**
	 * The maximum number of deleted properties to list that are known only from the
	 * reports of instances.
	 */
	private static final int MAX_KEPT_KEYS = 100;

	private final ConfigTree tree;

	private final Usage usage;

	private final Reports reports;

	/**
	 * Returns the applications that have at least one property, each with its number of
	 * properties, and the values that instances refuse or have missed. Fails if the
	 * values are not loaded yet.
	 * @param selected an application whose properties to include, or {@code null}
	 * @param search a text to find in the keys and values, or {@code null}
	 * @param access decides whether the search sees secrets
	 */
	ApplicationsView applications(ConfigSnapshot config, @Nullable String selected, @Nullable String search,
			SecretAccess access) {
		Snapshot snapshot = config.requireLoadedValues();
		List<ApplicationsView.Application> applications = new ArrayList<>();
		this.tree.sizesOf(config).forEach((name, size) -> {
			if (size.properties() > 0) {
				applications.add(new ApplicationsView.Application(name, size.properties()));
			}
		});
		boolean stale = config.isStale();
		long ageMs = this.tree.ageMillis();
		RefusalsView refusals = refusals(snapshot);
		ApplicationView selectedView = (selected != null) ? application(config, selected) : null;
		FoundProperties found = (search != null) ? FoundProperties.search(snapshot, this.tree.root(), search, access)
				: null;
		return new ApplicationsView(Long.toString(snapshot.revision()), stale, ageMs, applications, refusals,
				this.reports.findMissedValues(), selectedView, found);
	}

	/**
	 * Returns the stored and the deleted properties of an application, with their usage.
	 * Suggests a similar name if the application has no instances. Fails if the values
	 * are not loaded yet, but not if the application is unknown.
	 */
	ApplicationView application(ConfigSnapshot config, String application) {
		String revision = Long.toString(config.requireLoadedValues().revision());
		ContextUsage contextUsage = this.usage.forContext(application);
		SortedMap<String, PropertyView> properties = new TreeMap<>();
		Map<String, PropertyNodes> stored = config.getProperties(application);
		stored.forEach((key, nodes) -> {
			PropertyKey property = new PropertyKey(application, key);
			PropertyVersion current = config.getCurrentVersion(property, nodes);
			long version = Long.parseLong(current.version());
			UsageView use = contextUsage.getUsage(key, version);
			UsageView warned = FileSelection.warning(application, key).map(use::withWarning).orElse(use);
			properties.put(key, new PropertyView(nodes.value(), current.version(), current.by(), current.reason(),
					current.at(), contextUsage.findRefusal(key, version), warned, null, property));
		});
		boolean stale = config.isStale();
		long ageMs = this.tree.ageMillis();
		SortedMap<String, UsageView> deleted = findDeletedProperties(config, application, properties.keySet(),
				contextUsage);
		String similarName = null;
		if (contextUsage.countInstances() == 0) {
			similarName = this.usage.findSimilarName(application);
		}
		return new ApplicationView(revision, stale, ageMs, application, properties, new StoredLists(stored).versions(),
				deleted, contextUsage.countInstances(), similarName, null);
	}

	private SortedMap<String, UsageView> findDeletedProperties(ConfigSnapshot config, String application,
			Set<String> stored, ContextUsage contextUsage) {
		SortedMap<String, UsageView> deleted = new TreeMap<>();
		List<String> keptKeys = contextUsage.keptKeys()
			.filter((key) -> !stored.contains(key))
			.limit(MAX_KEPT_KEYS)
			.toList();
		for (String key : keptKeys) {
			deleted.put(key, contextUsage.getUsage(key, 0));
		}
		for (PropertyKey key : config.recordedKeys(application).toList()) {
			if (stored.contains(key.key())) {
				continue;
			}
			PropertyVersion last = config.lastRecorded(key);
			// The version of a deletion is only known if Roster deleted the property.
			if (last != null && last.value() == null && last.by() != null) {
				deleted.put(key.key(), contextUsage.getUsage(key.key(), Long.parseLong(last.version())));
			}
		}
		return deleted;
	}

	/**
	 * Returns the values and deletions that running instances refuse, or none if the
	 * values are not loaded yet. Must not be called on ZooKeeper's event thread.
	 * @return the total number of refusals, and the first few in the order of application
	 * and property name
	 */
	public RefusalsView refusals() {
		return refusals(this.tree.values());
	}

	private RefusalsView refusals(Snapshot snapshot) {
		List<RefusedValue> all = snapshot.loaded() ? this.reports.findRefusedValues() : List.of();
		Map<String, Map<String, PropertyNodes>> stored = new HashMap<>();
		List<RefusalsView.Refused> listed = new ArrayList<>();
		for (RefusedValue value : all.subList(0, Math.min(all.size(), MAX_LISTED_REFUSALS))) {
			Map<String, PropertyNodes> properties = stored.computeIfAbsent(this.tree.pathOf(value.application()),
					(path) -> PropertyNodes.findBelow(snapshot, path));
			boolean isDeleted = !properties.containsKey(value.key());
			ReportedReason reason = value.reason();
			listed.add(new RefusalsView.Refused(value.application(), value.key(), isDeleted, value.instances(),
					(reason != null) ? reason.text() : null, reason));
		}
		return new RefusalsView(all.size(), List.copyOf(listed));
	}

}
