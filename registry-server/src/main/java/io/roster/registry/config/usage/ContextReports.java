package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The reports about one context: {@code bikesvc}, {@code bikesvc,dev} or
 * {@code application}. Does not change once {@link ReportIndex} has made it.
 *
 * @param complete the instances that import the context and list all that they do not
 * use, by revision
 * @param incomplete the other instances that import the context, by revision
 * @param mentions by property, the instances that list it
 * @param hiddenElements by stored list, the most elements that it hides in one instance
 */
record ContextReports(List<Report> complete, List<Report> incomplete, SortedMap<String, List<Mention>> mentions,
		Map<String, Integer> hiddenElements) {

	ContextReports() {
		this(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new HashMap<>());
	}

	int importers() {
		return this.complete.size() + this.incomplete.size();
	}

	/**
	 * An entry in the report of an instance.
	 *
	 * @param report the report
	 * @param entry the entry
	 */
	record Mention(Report report, Report.Entry entry) {

		/** Earlier versions do not say what they import. */
		boolean isOfImporter() {
			return this.report.contexts().contains(this.entry.context());
		}

		boolean isRefusal() {
			return this.entry.state() == UseState.REFUSED;
		}

	}

}
