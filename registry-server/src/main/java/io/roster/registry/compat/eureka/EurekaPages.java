package io.roster.registry.compat.eureka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.registry.compat.eureka.EurekaDocument.Format;
import io.roster.registry.compat.eureka.EurekaDocument.Part;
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
	EurekaDocument document(long version, @Nullable String hash, List<Entry> entries) {
		List<Part> parts = new ArrayList<>();
		parts.add(new Part((format) -> format.either("{\"applications\":{", "<applications>")
				+ format.field("versions__delta", String.valueOf(version))
				+ ((hash != null) ? format.field("apps__hashcode", hash) : "")
				+ format.either("\"application\":[", "")));
		Map<Page, Part> before = this.pages;
		this.pages = new HashMap<>();
		for (int from = 0, to = 1; to <= entries.size(); to++) {
			if (to == entries.size() || entries.get(to - 1).endsPage) {
				Page page = new Page((from > 0) ? entries.get(from - 1).app : null,
						List.copyOf(entries.subList(from, to)));
				parts.add(this.pages.computeIfAbsent(page, (key) -> before.getOrDefault(key, new Part(key::text))));
				from = to;
			}
		}
		parts.add(new Part((format) -> (entries.isEmpty() ? "" : format.either("]}", "</application>"))
				+ format.either("]}}", "</applications>")));
		return new EurekaDocument(parts);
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

		Entry(EurekaInstance instance, boolean deleted, long changedAt) {
			this.instance = deleted ? instance.deleted() : instance;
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
	 * @param open the last application of the previous page, or {@code null} for the
	 * first page
	 */
	private record Page(@Nullable String open, List<Entry> entries) {

		/**
		 * Serializes the entries, grouped by application. The element of the last
		 * application is left open.
		 */
		String text(Format format) {
			StringBuilder text = new StringBuilder();
			String app = this.open;
			for (Entry entry : this.entries) {
				if (entry.app.equals(app)) {
					text.append(format.either(",", ""));
				}
				else {
					text.append((app != null) ? format.either("]},", "</application>") : "");
					String name = format.field("name", entry.app);
					text.append(format.either("{" + name + "\"instance\":[", "<application>" + name));
				}
				text.append(format.value("instance", entry.instance.shown()));
				app = entry.app;
			}
			return text.toString();
		}

	}

}
