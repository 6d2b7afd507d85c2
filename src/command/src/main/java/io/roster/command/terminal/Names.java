package io.roster.command.terminal;

import java.util.ArrayList;
import java.util.List;

/** Formats lists of names, so that many or long names do not make a long line. */
public final class Names {

	private static final int WIDTH = 70;

	private Names() {
	}

	/**
	 * Returns the names that fit into a line, and the number of any others, such as "a, b
	 * and 3 more".
	 */
	public static String abbreviated(List<String> names) {
		return abbreviated(names, names.size());
	}

	/**
	 * Abbreviates a list of which only the first names are known.
	 * @param total the size of the whole list
	 */
	public static String abbreviated(List<String> names, int total) {
		List<String> shown = fitting(names);
		String text = String.join(", ", shown);
		int omitted = total - shown.size();
		return (omitted > 0) ? text + " and " + omitted + " more" : text;
	}

	/** Returns the first names that fit into a line. The first name always fits. */
	public static List<String> fitting(List<String> names) {
		for (int count = 2; count <= names.size(); count++) {
			if (Terminal.width(String.join(", ", names.subList(0, count))) > WIDTH) {
				return names.subList(0, count - 1);
			}
		}
		return names;
	}

	/**
	 * Returns lines with the heading and all names. The names follow the heading on the
	 * same line, separated by commas, if they fit. Otherwise each name has an indented
	 * line below the heading.
	 */
	public static List<String> lines(String heading, List<String> names) {
		if (fitting(names).size() == names.size()) {
			return List.of(heading + " " + String.join(", ", names));
		}
		List<String> lines = new ArrayList<>();
		lines.add(heading);
		names.forEach((name) -> lines.add("  " + name));
		return List.copyOf(lines);
	}

}
