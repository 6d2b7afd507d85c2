package io.roster.registry.compat.eureka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.registry.compat.eureka.EurekaDocument.Format;
import io.roster.registry.compat.eureka.EurekaDocument.Part;
import io.roster.registry.shared.secrets.MetadataAccess;
import org.jspecify.annotations.Nullable;

/**
 * Creates the documents for successive versions of one list, in pages of about 32
 * instances. Unchanged pages are reused from the previous document. Page boundaries
 * depend on the names of the instances, so a new instance does not shift the other pages.
 * Not thread-safe.
 */
final class EurekaPages {

	private Map<Page, Part> pages = Map.of();

	/**
	 * Creates the document for the next version of the list, and retains its pages for
	 * reuse.
	 * @param hash the hash code for clients, or {@code null} to omit it
	 * @param entries the entries, ordered by application
	 */
	EurekaDocument createDocument(long version, @Nullable String hash, List<Entry> entries) {
		List<Part> parts = new ArrayList<>();
		parts.add(new Part((format) -> header(format, version, hash)));
		Map<Page, Part> before = this.pages;
		this.pages = new HashMap<>();
		int from = 0;
		for (int to = 1; to <= entries.size(); to++) {
			if (to == entries.size() || entries.get(to - 1).endsPage) {
				String precedingApp = (from > 0) ? entries.get(from - 1).app : null;
				Page page = new Page(precedingApp, List.copyOf(entries.subList(from, to)));
				parts.add(this.pages.computeIfAbsent(page,
						(key) -> before.containsKey(key) ? before.get(key) : key.toPart()));
				from = to;
			}
		}
		parts.add(new Part((format) -> footer(format, !entries.isEmpty())));
		return new EurekaDocument(parts);
	}

	private static String header(Format format, long version, @Nullable String hash) {
		StringBuilder text = new StringBuilder();
		text.append(format.select("{\"applications\":{", "<applications>"));
		text.append(format.serializeField("versions__delta", String.valueOf(version)));
		if (hash != null) {
			text.append(format.serializeField("apps__hashcode", hash));
		}
		text.append(format.select("\"application\":[", ""));
		return text.toString();
	}

	private static String footer(Format format, boolean hasApplications) {
		String documentEnd = format.select("]}}", "</applications>");
		if (hasApplications) {
			return format.select("]}", "</application>") + documentEnd;
		}
		return documentEnd;
	}

	/**
	 * An instance in a list. Entries are compared by identity, and each change creates a
	 * new entry.
	 */
	static final class Entry {

		final EurekaInstance instance;

		final boolean deleted;

		/**
		 * The time at which this replica detected the change, in milliseconds.
		 */
		final long changedAt;

		private final String app;

		private final boolean endsPage;

		/**
		 * Creates an entry, marking the instance as {@code DELETED} if requested. A hash
		 * of the instance's name determines whether the entry ends a page.
		 */
		Entry(EurekaInstance instance, boolean deleted, long changedAt) {
			this.instance = deleted ? instance.asDeleted() : instance;
			this.deleted = deleted;
			this.changedAt = changedAt;
			this.app = instance.app();
			// Use five bits of a multiplicative hash, which spreads similar names evenly.
			this.endsPage = (instance.name().hashCode() * 0x9e3779b9) >>> 27 == 0;
		}

	}

	/**
	 * A sequence of consecutive entries.
	 *
	 * @param openApplication the last application of the previous page, or {@code null}
	 * for the first page
	 */
	private record Page(@Nullable String openApplication, List<Entry> entries) {

		Part toPart() {
			return Part.of(this.entries.stream().map((entry) -> entry.instance).toList(), this::serialize);
		}

		/**
		 * Serializes the entries, grouped by application. The element of the last
		 * application is left open.
		 */
		String serialize(Format format, MetadataAccess access) {
			StringBuilder text = new StringBuilder();
			String app = this.openApplication;
			for (Entry entry : this.entries) {
				if (entry.app.equals(app)) {
					text.append(format.select(",", ""));
				}
				else {
					if (app != null) {
						text.append(format.select("]},", "</application>"));
					}
					String name = format.serializeField("name", entry.app);
					text.append(format.select("{" + name + "\"instance\":[", "<application>" + name));
				}
				text.append(format.serializeValue("instance", entry.instance.json(access)));
				app = entry.app;
			}
			return text.toString();
		}

	}

}
