package io.roster.config.spring.report;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import io.roster.config.spring.beans.PropertyLookups;
import io.roster.config.spring.beans.Verdict;
import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.report.ReportOnConfig.Kind;
import io.roster.discovery.report.ReportOnConfig.Note;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;

/**
 * The stored values that an application context lacked at its start, because ZooKeeper
 * did not answer. This class is not thread-safe.
 */
public final class MissedValues {

	private final Set<ValueAddress> keys = new HashSet<>();

	/**
	 * Records how the first values from ZooKeeper differ from those of the start. Must be
	 * called before the context takes them.
	 */
	public void record(ConfigState config, StoredValues first) {
		Map<ValueAddress, String> stored = config.decryptAll(first.versions());
		for (PropertyChange change : config.computeChanges(config.values().used(), stored, first.versions())) {
			if (!isAlreadyEffective(config, change)) {
				this.keys.add(change.key());
			}
		}
	}

	/** The application's own file often has the same value as ZooKeeper. */
	private static boolean isAlreadyEffective(ConfigState config, PropertyChange change) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(config.environment())) {
			if (!(source.getUnderlyingSource() instanceof PropertyLookups)) {
				ConfigurationProperty found = source.getConfigurationProperty(change.key().name());
				if (found != null) {
					return found.getValue().toString().equals(change.after());
				}
			}
		}
		return false;
	}

	/**
	 * Returns the report with the reason {@link Note#MISSED_AT_START} for each missed
	 * value that the context reads, and is not known to use.
	 */
	ContextReport mark(ContextReport report) {
		Map<ValueAddress, Verdict> verdicts = new LinkedHashMap<>(report.verdicts());
		Map<ValueAddress, Boolean> untaken = new LinkedHashMap<>(report.untaken());
		for (ValueAddress key : Set.copyOf(this.keys)) {
			if (untaken.remove(key, true)) {
				verdicts.put(key, Verdict.NOT_REFRESHED);
			}
			Verdict verdict = verdicts.get(key);
			if (verdict == null || report.refusals().containsKey(key)) {
				continue;
			}
			if (verdict.kind() == Kind.RESTART || verdict.kind() == Kind.UNKNOWN) {
				verdicts.put(key, new Verdict(verdict.kind(), Note.MISSED_AT_START));
			}
			else {
				// From now on, a change of the value is an ordinary push.
				this.keys.remove(key);
			}
		}
		return new ContextReport(report.instance(), report.imports(), report.read(), report.refreshes(),
				report.refusals(), verdicts, untaken, report.hiddenLists());
	}

}
