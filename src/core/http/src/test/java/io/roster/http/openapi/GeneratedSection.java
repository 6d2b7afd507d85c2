package io.roster.http.openapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A section of a page below src/docs that the build generates. It stands between the
 * comments {@code <!-- generated: NAME -->} and {@code <!-- end -->}. The command
 * {@code ./mvnw -Preference} writes all generated sections.
 */
public final class GeneratedSection {

	private static final String END = "<!-- end -->";

	private GeneratedSection() {
	}

	/**
	 * Checks that a section is up to date. With the profile {@code reference}, writes the
	 * section instead.
	 * @param page the page, below src/docs
	 * @param name the name of the section
	 * @param generated the generated text
	 * @throws IOException if the page cannot be read or written
	 */
	public static void verify(String page, String name, String generated) throws IOException {
		Path file = docs().resolve(page);
		String present = Files.readString(file);
		String begin = "<!-- generated: " + name + " -->\n";
		assertThat(present).as("src/docs/" + page).containsSubsequence(begin, END);
		int start = present.indexOf(begin) + begin.length();
		int end = present.indexOf(END, start);
		String expected = present.substring(0, start) + "\n" + generated + "\n" + present.substring(end);
		if (Boolean.getBoolean("reference.write")) {
			Files.writeString(file, expected);
			return;
		}
		int difference = Arrays.mismatch(present.split("\n"), expected.split("\n"));
		assertThat(difference)
			.as("src/docs/%s:%d: the generated section %s is outdated. Run ./mvnw -Preference, and commit the page",
					page, difference + 1, name)
			.isEqualTo(-1);
	}

	private static Path docs() {
		Path folder = Path.of("").toAbsolutePath();
		while (!Files.isDirectory(folder.resolve("src/docs"))) {
			folder = Objects.requireNonNull(folder.getParent(), "no folder above has src/docs");
		}
		return folder.resolve("src/docs");
	}

}
