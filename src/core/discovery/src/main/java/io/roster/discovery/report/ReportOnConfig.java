package io.roster.discovery.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The report of an instance on how it applies the stored configuration. Every viewer can
 * read the reasons, so a stored value in a reason must be listed as a
 * {@link QuotedValue}, and no other secret may appear.
 *
 * @param application the name of the application
 * @param instance the human-readable name of the instance
 * @param revision the version up to which the instance has read all values
 * @param contexts the configuration paths that the instance imports
 * @param refused the values that the instance refuses
 * @param notes notes on how the instance handles other values
 * @param hiddenLists the application's own lists that are hidden by stored lists
 * @param complete whether the instance uses all values that the report does not mention
 */
public record ReportOnConfig(String application, @Nullable String instance, long revision, List<String> contexts,
		List<Refused> refused, List<Note> notes, List<HiddenList> hiddenLists,
		boolean complete) implements InstanceReport {

	/**
	 * The maximum number of elements that are read from each list.
	 */
	public static final int MAX_ENTRIES = 100;

	private static final int MAX_TEXT_LENGTH = 500;

	@Override
	public String toJson() {
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		json.put("application", this.application);
		json.put("instance", this.instance);
		json.put("revision", Long.toString(this.revision));
		ArrayNode paths = json.putArray("contexts");
		this.contexts.forEach(paths::add);
		writeRefused(json.putArray("refused"));
		writeNotes(json.putArray("notes"));
		writeHiddenLists(json.putArray("hiddenLists"));
		json.put("evidence", true);
		json.put("publicReasons", true);
		json.put("truncated", !this.complete);
		return json.toString();
	}

	/**
	 * Reads a report, with up to {@link #MAX_ENTRIES} entries per list. Skips incomplete
	 * entries. The report only counts as complete if its {@code truncated} flag is not
	 * set, and its refused values and notes could all be read.
	 * @return the report, or {@code null} if it lacks its application, its revision or
	 * the flag {@code publicReasons}. Without this flag, the reasons may contain
	 * passwords
	 */
	static @Nullable ReportOnConfig read(JsonNode json) {
		String application = readText(json.path("application"));
		long revision = readRevision(json.path("revision"));
		if (application == null || revision < 0 || !json.path("publicReasons").asBoolean(false)) {
			return null;
		}
		List<String> contexts = elements(json.path("contexts")).stream()
			.map((context) -> String.valueOf(readText(context)))
			.toList();
		List<Refused> refused = readRefused(json.path("refused"));
		List<Note> notes = readNotes(json.path("notes"));
		boolean isFullyParsed = hasSize(json.path("refused"), refused.size())
				&& hasSize(json.path("notes"), notes.size());
		boolean complete = isFullyParsed && !json.path("truncated").asBoolean(false);
		return new ReportOnConfig(application, readText(json.path("instance")), revision, contexts, refused, notes,
				readHiddenLists(json.path("hiddenLists")), complete);
	}

	private static long readRevision(JsonNode json) {
		String text = readText(json);
		try {
			return (text != null) ? Long.parseLong(text) : -1;
		}
		catch (NumberFormatException _) {
			return -1;
		}
	}

	private void writeRefused(ArrayNode json) {
		for (Refused each : this.refused) {
			ObjectNode entry = json.addObject()
				.put("context", each.context())
				.put("property", each.property())
				.put("reason", each.reason());
			writeQuoted(entry, each.quoted());
		}
	}

	private static List<Refused> readRefused(JsonNode json) {
		List<Refused> refused = new ArrayList<>();
		for (JsonNode each : elementsOfArray(json)) {
			String context = readText(each.path("context"));
			String property = readText(each.path("property"));
			String reason = readText(each.path("reason"));
			if (context != null && property != null) {
				refused.add(new Refused(context, property, reason, readQuoted(each)));
			}
		}
		return List.copyOf(refused);
	}

	private void writeNotes(ArrayNode json) {
		for (Note each : this.notes) {
			ObjectNode entry = json.addObject()
				.put("context", each.context())
				.put("kind", each.kind().storedName())
				.put("property", each.property())
				.put("reason", each.reason());
			writeQuoted(entry, each.quoted());
		}
	}

	private static List<Note> readNotes(JsonNode json) {
		List<Note> notes = new ArrayList<>();
		for (JsonNode each : elementsOfArray(json)) {
			String context = readText(each.path("context"));
			String property = readText(each.path("property"));
			Kind kind = Kind.of(readText(each.path("kind")));
			String reason = readText(each.path("reason"));
			if (reason != null && kind == Kind.OVERRIDDEN) {
				reason = OverridingSource.withoutCredentials(reason);
			}
			if (context != null && property != null) {
				notes.add(new Note(context, property, kind, reason, readQuoted(each)));
			}
		}
		return List.copyOf(notes);
	}

	private static void writeQuoted(ObjectNode entry, @Nullable List<QuotedValue> quoted) {
		if (quoted != null) {
			ArrayNode json = entry.putArray("quoted");
			for (QuotedValue each : quoted) {
				json.addObject()
					.put("context", each.context())
					.put("property", each.property())
					.put("text", each.text());
			}
		}
	}

	/** Returns {@code null} unless the whole reason and all its values can be read. */
	private static @Nullable List<QuotedValue> readQuoted(JsonNode entry) {
		JsonNode json = entry.path("quoted");
		if (!json.isArray() || json.size() > QuotedValue.MAX_PER_REASON
				|| entry.path("reason").asText().length() > MAX_TEXT_LENGTH) {
			return null;
		}
		List<QuotedValue> quoted = new ArrayList<>();
		for (JsonNode each : json) {
			String context = readText(each.path("context"));
			String property = readText(each.path("property"));
			String text = readText(each.path("text"));
			if (context == null || property == null || text == null) {
				return null;
			}
			quoted.add(new QuotedValue(context, property, text));
		}
		return List.copyOf(quoted);
	}

	private void writeHiddenLists(ArrayNode json) {
		for (HiddenList each : this.hiddenLists) {
			json.addObject().put("context", each.context()).put("elements", each.elements()).put("list", each.list());
		}
	}

	private static List<HiddenList> readHiddenLists(JsonNode json) {
		List<HiddenList> lists = new ArrayList<>();
		for (JsonNode each : elements(json)) {
			String context = readText(each.path("context"));
			String list = readText(each.path("list"));
			int elements = ReportJson.intValue(each.path("elements"), 0);
			if (context != null && list != null && elements > 0) {
				lists.add(new HiddenList(context, list, elements));
			}
		}
		return List.copyOf(lists);
	}

	private static boolean hasSize(JsonNode list, int size) {
		return (list.isArray() || list.isMissingNode() || list.isNull()) && list.size() == size;
	}

	private static List<JsonNode> elementsOfArray(JsonNode json) {
		return json.isArray() ? elements(json) : List.of();
	}

	private static List<JsonNode> elements(JsonNode json) {
		return ReportJson.firstElements(json, MAX_ENTRIES);
	}

	private static @Nullable String readText(JsonNode json) {
		return ReportJson.text(json, MAX_TEXT_LENGTH);
	}

	/**
	 * A value or a deletion that the instance refuses.
	 *
	 * @param context the znode below which the property is stored
	 * @param property the name of the property
	 * @param reason a human-readable explanation
	 * @param quoted the stored values in the reason, or {@code null} if they are not
	 * known
	 */
	public record Refused(String context, String property, @Nullable String reason,
			@Nullable List<QuotedValue> quoted) {

		/** Creates a refusal whose quoted values are not known. */
		public Refused(String context, String property, @Nullable String reason) {
			this(context, property, reason, null);
		}

	}

	/**
	 * A note on a value that the instance has not refused.
	 *
	 * @param context the znode below which the property is stored
	 * @param property the name of the property
	 * @param kind how the instance handles the value
	 * @param reason a human-readable explanation
	 * @param quoted the stored values in the reason, or {@code null} if they are not
	 * known
	 */
	public record Note(String context, String property, Kind kind, @Nullable String reason,
			@Nullable List<QuotedValue> quoted) {

		/**
		 * The reason of a value that the instance lacked at its start, because ZooKeeper
		 * did not answer. The text is stored, and must not change.
		 */
		public static final String MISSED_AT_START = "the instance has started without it, and may still use another value";

		/** Creates a note whose quoted values are not known. */
		public Note(String context, String property, Kind kind, @Nullable String reason) {
			this(context, property, kind, reason, null);
		}

		/**
		 * Returns whether the instance has started without the stored value, and may
		 * still use another one.
		 * @return {@code true} if the reason is {@link #MISSED_AT_START}
		 */
		public boolean isMissedAtStart() {
			return MISSED_AT_START.equals(this.reason);
		}

	}

	/**
	 * The kinds of notes, in order of decreasing severity. Their names are stored in
	 * lower case.
	 */
	public enum Kind {

		/**
		 * The value takes effect when the instance restarts.
		 */
		RESTART,

		/** Another property source has priority. */
		OVERRIDDEN,

		/**
		 * The instance cannot determine whether the value is used, or reports a kind from
		 * a later version.
		 */
		UNKNOWN,

		/**
		 * The application has not read the value.
		 */
		UNREAD,

		/** The instance uses the value. */
		USED;

		private String storedName() {
			return name().toLowerCase(Locale.ROOT);
		}

		private static Kind of(@Nullable String storedName) {
			for (Kind kind : values()) {
				if (kind.storedName().equals(storedName)) {
					return kind;
				}
			}
			return UNKNOWN;
		}

	}

}
