package io.roster.registry.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.registry.shared.changes.ChangeLogEntry;
import io.roster.registry.shared.secrets.Maskable;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search in the stored values of all applications.
 */
@Schema(name = "FoundProperties", description = "The properties whose key or value contains a text.")
record FoundProperties(@Schema(description = "The number of all matches", example = "1") int total,
		@Schema(description = "The first 200, and the first of each further application") List<Match> properties)
		implements
			Maskable {

	private static final int MAX_LISTED = 200;

	/** The number of characters that an excerpt has on each side of the match. */
	private static final int MARGIN = 40;

	/**
	 * Searches the keys and the values as the caller sees them, ignoring case and
	 * surrounding blanks.
	 */
	static FoundProperties search(Snapshot values, String root, String text, SecretAccess access) {
		String wanted = text.strip().toLowerCase(Locale.ROOT);
		Pattern literal = Pattern.compile(text.strip(),
				Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
		List<Match> matches = new ArrayList<>();
		for (Node application : values.children(root)) {
			PropertyNodes.findBelow(values, application.path()).forEach((key, nodes) -> {
				String stored = nodes.value();
				String value = access.mask(application.name(), key, stored);
				if (key.toLowerCase(Locale.ROOT).contains(wanted) || value.toLowerCase(Locale.ROOT).contains(wanted)) {
					matches.add(new Match(application.name(), key, ChangeLogEntry.truncate(value),
							excerpt(value, literal), value.equals(stored) ? null : true));
				}
			});
		}
		List<Match> listed = new ArrayList<>();
		for (Match match : matches) {
			if (listed.size() < MAX_LISTED || !match.application().equals(listed.getLast().application())) {
				listed.add(match);
			}
		}
		return new FoundProperties(matches.size(), listed);
	}

	/** The search has already masked the values. */
	@Override
	public FoundProperties maskedFor(SecretAccess access) {
		this.properties.stream()
			.filter((match) -> match.masked() != null)
			.forEach((match) -> access
				.requireMaskAccepted(new PropertyKey(match.application(), match.key()).toString()));
		return this;
	}

	/**
	 * Returns the text around the first match, if the truncated value lacks the match.
	 */
	private static @Nullable String excerpt(String value, Pattern wanted) {
		Matcher match = wanted.matcher(value);
		if (!match.find() || wanted.matcher(Objects.requireNonNull(ChangeLogEntry.truncate(value))).find()) {
			return null;
		}
		int before = Math.min(MARGIN, value.codePointCount(0, match.start()));
		int after = Math.min(MARGIN, value.codePointCount(match.end(), value.length()));
		int start = value.offsetByCodePoints(match.start(), -before);
		int end = value.offsetByCodePoints(match.end(), after);
		return ((start > 0) ? "…" : "") + value.substring(start, end) + ((end < value.length()) ? "…" : "");
	}

	@Schema(name = "FoundProperty", description = "A stored property.")
	record Match(@Schema(description = "With its profile", example = "bikesvc,dev") String application,
			@Schema(example = "ride.price") String key,
			@Schema(description = "The first 100 characters", example = "2.75") @Nullable String value,
			@Schema(description = "The text around the match. Only if the match is later in the value",
					example = "…db-2.example.com…") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String excerpt,
			@Schema(description = SecretAccess.MASKED) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean masked) {
	}

}
