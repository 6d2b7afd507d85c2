package io.roster.acceptance.documentation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;

/**
 * A Markdown file of the repository.
 *
 * @param file the file
 * @param text the text of the file. Blocks of code are empty lines
 */
record Page(Path file, String text) {

	private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```$");

	private static final Pattern HEADING = Pattern.compile("(?m)^(#{1,6}) +(.+?)$");

	private static final Pattern LINK = Pattern.compile("(?:]\\(|(?:href|src)=\")([^)\\s\"]+)");

	private static final Pattern EXTERNAL = Pattern.compile("(?:https?|mailto):.*");

	static Page read(Path file) {
		try {
			return new Page(file,
					CODE.matcher(Files.readString(file)).replaceAll((code) -> "\n".repeat(lines(code.group()))));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** All pages of the repository. */
	static List<Page> all() throws IOException {
		return SourceFiles.in(Repository.root())
			.stream()
			.filter((file) -> file.toString().endsWith(".md"))
			.map(Page::read)
			.toList();
	}

	/** The levels of the headings, in their order. */
	List<Integer> levels() {
		return HEADING.matcher(this.text).results().map((heading) -> heading.group(1).length()).toList();
	}

	/** The broken relative links, each with its file and line. */
	List<String> brokenLinks() {
		return LINK.matcher(this.text)
			.results()
			.flatMap((link) -> problem(link.group(1)).stream()
				.map((problem) -> "%s:%d: %s".formatted(Repository.name(this.file), line(link.start()), problem)))
			.toList();
	}

	/** Returns why a link on this page would be broken. */
	Optional<String> problem(String link) {
		if (EXTERNAL.matcher(link).matches()) {
			return Optional.empty();
		}
		String[] parts = link.split("#", 2);
		Path target = parts[0].isEmpty() ? this.file : this.file.resolveSibling(parts[0]).normalize();
		if (!Files.exists(target)) {
			return Optional
				.of("the link '%s' leads to %s, which does not exist".formatted(link, Repository.name(target)));
		}
		if (parts.length == 2 && !read(target).anchors().contains(parts[1])) {
			return Optional
				.of("the link '%s' leads to a heading that %s does not have".formatted(link, Repository.name(target)));
		}
		return Optional.empty();
	}

	private int line(int position) {
		return lines(this.text.substring(0, position)) + 1;
	}

	private static int lines(String text) {
		return (int) text.chars().filter((character) -> character == '\n').count();
	}

	/** As git hosts make them, and the site too: see src/docs/.vitepress/config.mjs. */
	private List<String> anchors() {
		Map<String, Integer> seen = new HashMap<>();
		return HEADING.matcher(this.text).results().map((heading) -> anchor(heading.group(2))).map((anchor) -> {
			int before = seen.merge(anchor, 1, Integer::sum) - 1;
			return (before > 0) ? anchor + "-" + before : anchor;
		}).toList();
	}

	static String anchor(String heading) {
		return heading.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{M}\\p{N}_\\- ]", "").replace(' ', '-');
	}

}
