package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The reports about one configuration context, such as {@code bikesvc},
 * {@code bikesvc,dev} or {@code application}. Not modified after {@link ReportIndex} has
 * built it.
 *
 * @param complete the reports of the instances that import the context and list every
 * value that they do not use, sorted by revision
 * @param incomplete the reports of the other instances that import the context, sorted by
 * revision
 * @param mentions the report entries, each about a value that an instance refuses or has
 * a note about, by property name
 * @param hiddenElements the largest number of elements of an instance's own list that are
 * missing from the stored list that replaces it, by the name of the list
 */
record ContextReports(List<Report> complete, List<Report> incomplete, SortedMap<String, List<Mention>> mentions,
		Map<String, Integer> hiddenElements) {

	ContextReports() {
		this(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new HashMap<>());
	}

	/**
	 * Returns the number of instances that report that they import the context.
	 */
	int countImporters() {
		return this.complete.size() + this.incomplete.size();
	}

	/**
	 * An entry in the report of an instance.
	 *
	 * @param report the report
	 * @param entry the entry
	 */
	record Mention(Report report, Report.Entry entry) {

		/**
		 * Returns whether the instance refuses the stored value, and keeps its previous
		 * one.
		 */
		boolean isRefusal() {
			return this.entry.state() == UseState.REFUSED;
		}

	}

}
