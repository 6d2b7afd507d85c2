package io.roster.config.spring.report;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.config.spring.beans.Verdict;
import io.roster.config.spring.trial.ConfigState.Refusal;
import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.ReportOnConfig.Kind;

/**
 * What one application context does with the imported values.
 *
 * @param instance the address of the instance
 * @param imports the paths of the imported znodes
 * @param read the latest values that the context has read
 * @param refreshes whether the context takes changes automatically
 * @param refusals the changes that the context refuses
 * @param verdicts the effects of the values that the context has taken, newest first
 * @param untaken the changes that the context has read but not taken, each with whether
 * anything in the context reads the property
 * @param hiddenLists the application's own lists that stored lists hide
 * @param missed the values that the context lacked at its start, and may not use yet
 */
record ContextReport(String instance, Set<String> imports, StoredValues read, boolean refreshes,
		Map<ValueAddress, Refusal> refusals, Map<ValueAddress, Verdict> verdicts, Map<ValueAddress, Boolean> untaken,
		List<HiddenList> hiddenLists, Map<ValueAddress, Kind> missed) {

	ContextReport withMissed(Map<ValueAddress, Kind> values) {
		return new ContextReport(this.instance, this.imports, this.read, this.refreshes, this.refusals, this.verdicts,
				this.untaken, this.hiddenLists, values);
	}

	/**
	 * Returns whether the other context has read each of this context's values that it
	 * imports, too.
	 */
	boolean isKnownTo(ContextReport other) {
		return this.read.values()
			.entrySet()
			.stream()
			.filter((value) -> other.imports.contains(value.getKey().context()))
			.allMatch((value) -> value.getValue().equals(other.read.values().get(value.getKey())));
	}

}
