package io.roster.registry.config.usage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.ReportOnConfig;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.discovery.report.ReportOnConfig.Refused;
import io.roster.registry.shared.reports.ReportData;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ReportOnConfig} with one state for each value that it mentions.
 *
 * @param application the name of the application; {@code null} for the versions up to
 * 0.1.0-preview.2, which report only refusals
 * @param instance the name of the instance, for people
 * @param revision the instance has read all values up to this version
 * @param contexts the paths of the configuration that the instance imports
 * @param entries the values that the instance does not simply use, each one once
 * @param complete whether the instance uses all other values that it has read
 * @param hiddenLists the application's own lists that stored lists hide
 */
record Report(@Nullable String application, @Nullable String instance, long revision, Set<String> contexts,
		List<Entry> entries, boolean complete, List<HiddenList> hiddenLists) {

	/** Returns {@code null} unless the znode has a report on configuration. */
	static @Nullable Report of(ReportData data) {
		if (!(data.report() instanceof ReportOnConfig report)) {
			return null;
		}
		Map<List<String>, Entry> entries = new LinkedHashMap<>();
		for (Refused each : report.refused()) {
			keepWorst(entries, new Entry(each.context(), each.property(), UseState.REFUSED, each.reason()));
		}
		for (Note each : report.notes()) {
			keepWorst(entries, new Entry(each.context(), each.property(), stateOf(each), each.reason()));
		}
		// A report without a revision cannot be about a value that was written later.
		long revision = (report.revision() >= 0) ? report.revision() : data.stat().getMzxid();
		return new Report(report.application(), report.instance(), revision, new HashSet<>(report.contexts()),
				List.copyOf(entries.values()), report.complete(), report.hiddenLists());
	}

	private static void keepWorst(Map<List<String>, Entry> entries, Entry entry) {
		entries.merge(List.of(entry.context(), entry.property()), entry,
				(one, other) -> (one.state().compareTo(other.state()) <= 0) ? one : other);
	}

	private static UseState stateOf(Note note) {
		return switch (note.kind()) {
			case RESTART -> UseState.RESTART;
			case OVERRIDDEN -> UseState.OVERRIDDEN;
			case UNKNOWN -> UseState.UNKNOWN;
			case UNREAD -> UseState.UNREAD;
			case USED -> UseState.IN_USE;
		};
	}

	/**
	 * A value that the instance does not simply use.
	 *
	 * @param context the znode below which the property stands
	 * @param property the name of the property
	 * @param state what the instance does with the value
	 * @param reason why
	 */
	record Entry(String context, String property, UseState state, @Nullable String reason) {
	}

}
