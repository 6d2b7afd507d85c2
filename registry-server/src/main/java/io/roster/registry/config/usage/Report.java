package io.roster.registry.config.usage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.roster.discovery.report.HiddenList;
import io.roster.discovery.report.OverridingSource;
import io.roster.registry.shared.reports.ReportData;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What one instance has written into its znode. Any application may have written
 * anything, so all texts and lists are bounded.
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

	static final int MOST_ENTRIES = 100;

	static final int LONGEST_TEXT = 500;

	/**
	 * The reasons that 0.1.0-preview.3 words itself. It quotes only stored values, unlike
	 * the versions without a revision.
	 */
	private static final Pattern OWN_WORDS = Pattern
		.compile("(its value|'[^']*') is not (true or false|a whole number of the type \\w+"
				+ "|a (number such as 2.5|duration such as 30s|size such as 10MB))"
				+ "|it goes with \\S+, which is refused|it cannot be decrypted|the application has no such property");

	/**
	 * Reads the data of a znode.
	 * @param written the mzxid of the znode. A report without a revision cannot be about
	 * a later value
	 */
	static Report of(JsonNode json, long written) {
		Map<List<String>, Entry> entries = new LinkedHashMap<>();
		boolean hasAllRefusals = read(json.path("refused"), (entry) -> UseState.REFUSED, entries);
		if (!json.path("publicReasons").asBoolean(false)) {
			// Earlier starters report exception messages, which may have a password.
			entries.replaceAll((key,
					entry) -> (json.has("revision") && OWN_WORDS.matcher(String.valueOf(entry.reason())).matches())
							? entry
							: new Entry(entry.context(), entry.property(), entry.state(), "see the application's log"));
		}
		boolean hasAllNotes = read(json.path("notes"), Report::stateOfNote, entries);
		Set<String> contexts = new HashSet<>();
		for (JsonNode context : json.path("contexts").valueStream().limit(MOST_ENTRIES).toList()) {
			contexts.add(String.valueOf(text(context)));
		}
		String revision = text(json.path("revision"));
		long read = (revision != null) ? number(revision) : -1;
		// Earlier starters also leave out values of which they know nothing.
		boolean complete = json.path("evidence").asBoolean(false) && read >= 0 && hasAllRefusals && hasAllNotes
				&& !json.path("truncated").asBoolean(false);
		return new Report(text(json.path("application")), text(json.path("instance")), (read >= 0) ? read : written,
				contexts, new ArrayList<>(entries.values()), complete, hiddenLists(json.path("hiddenLists")));
	}

	private static List<HiddenList> hiddenLists(JsonNode json) {
		List<HiddenList> lists = new ArrayList<>();
		for (JsonNode each : json.valueStream().limit(MOST_ENTRIES).toList()) {
			String context = text(each.path("context"));
			String list = text(each.path("list"));
			int elements = each.path("elements").intValue(0);
			if (context != null && list != null && elements > 0) {
				lists.add(new HiddenList(context, list, elements));
			}
		}
		return lists;
	}

	/** Returns whether the whole list was understood. */
	private static boolean read(JsonNode list, Function<JsonNode, UseState> state, Map<List<String>, Entry> entries) {
		if (!list.isArray()) {
			return list.isMissingNode() || list.isNull();
		}
		boolean isWhole = list.size() <= MOST_ENTRIES;
		for (JsonNode each : list.valueStream().limit(MOST_ENTRIES).toList()) {
			String context = text(each.path("context"));
			String property = text(each.path("property"));
			if (context == null || property == null) {
				isWhole = false;
				continue;
			}
			String reason = text(each.path("reason"));
			if (reason != null && state.apply(each) == UseState.OVERRIDDEN) {
				reason = OverridingSource.withoutCredentials(reason);
			}
			entries.merge(List.of(context, property), new Entry(context, property, state.apply(each), reason),
					(one, other) -> (one.state().compareTo(other.state()) <= 0) ? one : other);
		}
		return isWhole;
	}

	private static UseState stateOfNote(JsonNode note) {
		return switch (String.valueOf(text(note.path("kind")))) {
			case "restart" -> UseState.RESTART;
			case "overridden" -> UseState.OVERRIDDEN;
			case "unread" -> UseState.UNREAD;
			case "used" -> UseState.IN_USE;
			default -> UseState.UNKNOWN;
		};
	}

	private static long number(String text) {
		try {
			return Long.parseLong(text);
		}
		catch (NumberFormatException ex) {
			return -1;
		}
	}

	private static @Nullable String text(JsonNode node) {
		return ReportData.text(node, LONGEST_TEXT);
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
