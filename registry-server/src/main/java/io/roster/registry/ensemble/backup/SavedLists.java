package io.roster.registry.ensemble.backup;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.config.ConfigZnodes;

/**
 * The lists that a backup has for one application or profile. A list is stored with
 * indexes, or as one comma-separated value. Numbers without a 0, as in
 * {@code errors[404]}, make a map. All arguments are paths relative to the folder of the
 * application or profile.
 */
final class SavedLists {

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	private static final Pattern FIRST_INDEX = Pattern.compile("\\[0]");

	private static final Pattern DOT = Pattern.compile("\\.");

	private static final Pattern BRACKETS_OR_PLAIN_TEXT = Pattern.compile("\\[[^]]*]|[^\\[]+");

	private final Set<String> values = new HashSet<>();

	private final Set<String> indexedLists = new HashSet<>();

	private final Set<String> parents = new HashSet<>();

	SavedLists(Collection<String> valuePaths) {
		for (String path : valuePaths) {
			String name = nameOf(path);
			this.values.add(name);
			this.indexedLists.addAll(prefixesBefore(FIRST_INDEX, name));
			this.parents.addAll(prefixesBefore(DOT, name));
		}
	}

	/** Returns whether the znode or one below it may belong to a saved list. */
	boolean mayCover(String path) {
		String name = nameOf(path);
		return INDEX.matcher(name).find() || this.indexedLists.contains(name) || this.parents.contains(name);
	}

	/** Returns those of the current paths that belong to a saved list. */
	List<String> membersAmong(Collection<String> currentPaths) {
		Set<String> lists = new HashSet<>(this.indexedLists);
		for (String path : currentPaths) {
			prefixesBefore(FIRST_INDEX, nameOf(path)).stream().filter(this.values::contains).forEach(lists::add);
		}
		return currentPaths.stream().filter((path) -> belongsTo(lists, nameOf(path))).toList();
	}

	private static boolean belongsTo(Set<String> lists, String name) {
		return lists.contains(name) || prefixesBefore(INDEX, name).stream().anyMatch(lists::contains);
	}

	private static List<String> prefixesBefore(Pattern separator, String name) {
		return separator.matcher(name).results().map((match) -> name.substring(0, match.start())).toList();
	}

	/** Outside of brackets, Spring ignores case, dashes and underscores. */
	private static String nameOf(String path) {
		StringBuilder name = new StringBuilder();
		Matcher part = BRACKETS_OR_PLAIN_TEXT.matcher(ConfigZnodes.keyOf(path));
		while (part.find()) {
			String text = part.group();
			name.append(text.startsWith("[") ? text : text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", ""));
		}
		return name.toString();
	}

}
