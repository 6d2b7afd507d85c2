package io.roster.acceptance.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A fenced or indented code block of the manual.
 *
 * @param text the block without its fences and its indentation
 */
record Example(String text) {

	private static final String FENCED = "^ *```.*\\n((?s).*?)\\n *```";

	private static final String INDENTED = "(?<=\\n\\n)( {4}(?! *```).*(?:\\n {4}.*)*)";

	private static final Pattern BLOCK = Pattern.compile(FENCED + "|" + INDENTED, Pattern.MULTILINE);

	/** Returns the only block with the given words, of a page in {@code src/docs}. */
	static Example of(String page, String words) throws IOException {
		List<String> blocks = BLOCK.matcher(Files.readString(Repository.root().resolve("src/docs").resolve(page)))
			.results()
			.map((block) -> Objects.requireNonNullElse(block.group(1), block.group(2)).stripIndent() + "\n")
			.filter((block) -> block.contains(words))
			.toList();
		assertThat(blocks).as("blocks of %s with '%s'", page, words).hasSize(1);
		return new Example(blocks.get(0));
	}

	/** Replaces a value, such as an address. Fails if the example lacks the value. */
	Example with(String printed, String actual) {
		assertThat(this.text).contains(printed);
		return new Example(this.text.replace(printed, actual));
	}

}
