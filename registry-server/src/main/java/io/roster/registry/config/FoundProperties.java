package io.roster.registry.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search in the stored values of all applications.
 */
@Schema(name = "FoundProperties", description = "The properties whose key or value contains a text.")
record FoundProperties(@Schema(description = "The number of all matches", example = "1") int total,
		@Schema(description = "The first 200, and the first of each further application") List<Match> properties) {

	private static final int MAX_LISTED = 200;

	/** Searches the keys and the values, ignoring case and surrounding blanks. */
	static FoundProperties search(Snapshot values, String root, String text) {
		String wanted = text.strip().toLowerCase(Locale.ROOT);
		List<Match> matches = new ArrayList<>();
		for (Node application : values.children(root)) {
			PropertyNodes.findBelow(values, application.path()).forEach((key, nodes) -> {
				String value = nodes.value();
				if (key.toLowerCase(Locale.ROOT).contains(wanted) || value.toLowerCase(Locale.ROOT).contains(wanted)) {
					matches.add(new Match(application.name(), key, ChangeLogEntry.truncate(value)));
				}
			});
		}
		List<Match> listed = new ArrayList<>();
		for (Match match : matches) {
			if (listed.size() < MAX_LISTED
					|| !match.application().equals(listed.get(listed.size() - 1).application())) {
				listed.add(match);
			}
		}
		return new FoundProperties(matches.size(), listed);
	}

	@Schema(name = "FoundProperty", description = "A stored property.")
	record Match(@Schema(description = "With its profile", example = "bikesvc,dev") String application,
			@Schema(example = "ride.price") String key,
			@Schema(description = "The first 100 characters", example = "2.75") @Nullable String value) {
	}

}
