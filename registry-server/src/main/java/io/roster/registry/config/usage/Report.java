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
 * An instance's {@link ReportOnConfig}, reduced to a single state for each value that it
 * mentions.
 *
 * @param application the name of the application
 * @param instance the display name of the instance
 * @param revision the version up to which the instance has read all values
 * @param contexts the paths of the configuration contexts that the instance imports
 * @param entries one entry for each value that the instance refuses or has a note about
 * @param missed the notes on values that the instance lacked at its start, even if it has
 * a worse state for them
 * @param complete whether the instance uses all other values that it has read
 * @param hiddenLists the application's own lists that are hidden by stored lists
 */
record Report(String application, @Nullable String instance, long revision, Set<String> contexts, List<Entry> entries,
		List<Note> missed, boolean complete, List<HiddenList> hiddenLists) {

	/**
	 * Converts the content of a report znode, or returns {@code null} if the znode
	 * contains no configuration report. Keeps only the worst state of each value.
	 */
	static @Nullable Report of(ReportData data) {
		if (!(data.report() instanceof ReportOnConfig report)) {
			return null;
		}
		Map<List<String>, Entry> entries = new LinkedHashMap<>();
		for (Refused each : report.refused()) {
			keepWorst(entries, new Entry(each.context(), each.property(), UseState.REFUSED,
					ReportedReason.of(each.property(), each.reason(), each.quoted())));
		}
		for (Note each : report.notes()) {
			keepWorst(entries, new Entry(each.context(), each.property(), stateOf(each),
					ReportedReason.of(each.property(), each.reason(), each.quoted())));
		}
		List<Note> missed = report.notes().stream().filter(Note::isMissedAtStart).toList();
		// The list of contexts may be truncated, and each entry must belong to an
		// importer.
		Set<String> contexts = new HashSet<>(report.contexts());
		entries.values().forEach((entry) -> contexts.add(entry.context()));
		return new Report(report.application(), report.instance(), report.revision(), contexts,
				List.copyOf(entries.values()), missed, report.complete(), report.hiddenLists());
	}

	/**
	 * {@link UseState} is ordered from worst to best, beginning with {@code REFUSED} and
	 * ending with {@code IN_USE}.
	 */
	private static void keepWorst(Map<List<String>, Entry> entries, Entry entry) {
		List<String> key = List.of(entry.context(), entry.property());
		Entry existing = entries.get(key);
		if (existing == null || entry.state().compareTo(existing.state()) < 0) {
			entries.put(key, entry);
		}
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
	 * The state that an instance reports for one value.
	 *
	 * @param context the path of the znode below which the property is stored
	 * @param property the name of the property
	 * @param state the state of the value in the instance
	 * @param reason the explanation for the state, if any
	 */
	record Entry(String context, String property, UseState state, @Nullable ReportedReason reason) {
	}

}
