package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.roster.acceptance.Repository;

/**
 * A release that users may have installed: a line of src/release/releases.txt.
 *
 * @param name the name of its folder in src/release
 * @param commit the full id of the commit
 */
public record Release(String name, String commit) {

	static final String LIST = "src/release/releases.txt";

	/** All releases, oldest first. */
	public static List<Release> all() {
		try {
			return parse(Files.readString(Repository.root().resolve(LIST)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** The releases for which the tests start processes. */
	public static List<Release> tested() {
		String choice = System.getProperty("upgrade.releases", "all");
		return switch (choice) {
			case "all" -> all();
			case "last" -> List.of(last());
			default -> throw new IllegalArgumentException("upgrade.releases is all or last, not '" + choice + "'");
		};
	}

	static List<Release> parse(String list) {
		return list.lines().filter((line) -> !line.isBlank() && !line.startsWith("#")).map((line) -> {
			String[] words = line.split(" ");
			if (words.length != 2 || !words[1].matches("[0-9a-f]{40}")) {
				throw new IllegalStateException(LIST + ": a line has a name and a full commit, not '" + line + "'");
			}
			return new Release(words[0], words[1]);
		}).toList();
	}

	public static Release last() {
		List<Release> all = all();
		return all.get(all.size() - 1);
	}

	/** The folder with what the release promises. */
	Path folder() {
		return Repository.root().resolve("src/release").resolve(this.name);
	}

}
