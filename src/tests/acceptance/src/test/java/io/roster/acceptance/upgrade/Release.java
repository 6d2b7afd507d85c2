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

	/** The releases whose stored data the tests open. */
	static List<Release> withTestedData() {
		String choice = System.getProperty("upgrade.data", "all");
		return switch (choice) {
			case "all" -> all();
			case "oldest-and-last" -> List.of(all().get(0), last());
			default ->
				throw new IllegalArgumentException("upgrade.data is all or oldest-and-last, not '" + choice + "'");
		};
	}

	private static List<Release> parse(String list) {
		return list.lines().filter((line) -> !line.isBlank() && !line.startsWith("#")).map((line) -> {
			String[] words = line.split(" ");
			if (words.length != 2 || !words[1].matches("[0-9a-f]{40}")) {
				throw new IllegalStateException(LIST + ": a line has a name and a full commit, not '" + line + "'");
			}
			return new Release(words[0], words[1]);
		}).toList();
	}

	/** The only release whose programs must keep working. */
	public static Release last() {
		List<Release> all = all();
		return all.get(all.size() - 1);
	}

	/** The folder with what was recorded of the release. */
	public Path folder() {
		return Repository.root().resolve("src/release").resolve(this.name);
	}

}
