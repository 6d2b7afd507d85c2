package io.roster.acceptance.documentation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The code for applications on the pages of the documentation stands in the samples,
 * which are built and tested. All {@code java}, {@code xml}, {@code yaml} and
 * {@code groovy} blocks are code for applications.
 */
@Tag("slow")
class SnippetsTests {

	private static final Pattern SNIPPET = Pattern.compile("```(?:xml|yaml|java|groovy)\\R(.*?)```", Pattern.DOTALL);

	@Test
	void everySnippetExistsInASample() throws IOException {
		Path root = Repository.root();
		List<String> samples = texts(root.resolve("src/samples"), ".*\\w\\.(xml|yml|java|gradle)");
		List<String> snippets = Stream
			.concat(texts(root.resolve("src/docs"), ".*\\.md").stream(),
					Stream.of("README.md", "README.zh.md").map(root::resolve).map(SnippetsTests::read))
			.flatMap((page) -> SNIPPET.matcher(page).results())
			.map((snippet) -> withoutIndentation(snippet.group(1)))
			.distinct()
			.toList();
		assertThat(snippets).hasSizeGreaterThan(10)
			.allSatisfy((snippet) -> assertThat(samples).as(snippet).anyMatch((sample) -> sample.contains(snippet)));
	}

	@Test
	void theGuideShowsTheScriptOfTheFencingGuard() {
		Path root = Repository.root();
		String script = read(
				root.resolve("src/libraries/fencing-guard/src/main/resources/io/roster/fencing/schema.sql"));
		assertThat(withoutIndentation(read(root.resolve("src/docs/how-to/locks.md"))))
			.contains(withoutIndentation(script.substring(script.indexOf("create table"))));
	}

	/** The setting would run the development scripts of a reader in a real database. */
	@Test
	void nothingToCopyInitializesEveryDatabase() throws IOException {
		Pattern setting = Pattern.compile("(?m)^(spring\\.sql\\.init\\.)?mode(=|: )always");
		List<String> texts = texts(Repository.root().resolve("src"), ".*src.(docs|samples).*\\.(md|yml|properties)");
		assertThat(texts).isNotEmpty().noneMatch((text) -> setting.matcher(text).find());
	}

	/** The files of a folder, without what a build has left there. */
	private static List<String> texts(Path folder, String name) throws IOException {
		return SourceFiles.in(folder)
			.stream()
			.filter((file) -> file.toString().matches(name))
			.map(SnippetsTests::read)
			.map(SnippetsTests::withoutIndentation)
			.toList();
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String withoutIndentation(String text) {
		return text.lines().map(String::strip).reduce("", (before, line) -> before + line + "\n");
	}

}
