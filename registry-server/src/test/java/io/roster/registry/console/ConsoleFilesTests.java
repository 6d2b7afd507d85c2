package io.roster.registry.console;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What no compiler looks at in the console's files.
 */
class ConsoleFilesTests {

	private static final Path ROOT = Path.of("src/main/resources/static");

	private static final Pattern LINK = Pattern.compile("(?:href|src)=\"(assets/[^\"]+)\"");

	/** The key of a message, where it is defined. */
	private static final Pattern DEFINED = Pattern.compile("(?<=[{,]\\s{1,9})'([\\w.-]+)': ['\"]");

	/** The key of a message, where it is said. */
	private static final Pattern SAID = Pattern.compile("\\bt\\(\\s*'([^']+)'[,)]");

	private static final Pattern IMPORTED = Pattern.compile("(?m)^import [^']*'([^']+)';");

	private static final Pattern FIXED_SITE = Pattern.compile("['\"`](https?://\\w[^'\"`]*)");

	@Test
	@Tag("slow")
	void theImportsHaveNoCycle() {
		followImports(ROOT.resolve("assets/app.js"), List.of());
	}

	@Test
	void thePageNamesEveryFileSoThatNoneWaitsForAnother() throws IOException {
		Set<String> named = all(LINK, Files.readString(ROOT.resolve("index.html"))).collect(Collectors.toSet());
		try (Stream<Path> files = Files.walk(ROOT.resolve("assets"))) {
			assertThat(files.filter(Files::isRegularFile)
				.map((file) -> ROOT.relativize(file).toString().replace(File.separatorChar, '/')))
				.containsExactlyInAnyOrderElementsOf(named);
		}
	}

	@Test
	void everyMessageIsThereInBothLanguages() {
		assertThat(messages()).isNotEmpty().allSatisfy((file) -> {
			List<String> needed = file.english().stream().filter((key) -> !key.endsWith(".one")).toList();
			assertThat(needed).isSubsetOf(file.chinese());
		});
	}

	/** All files share the keys, so a second definition would replace the first one. */
	@Test
	void noMessageIsDefinedTwice() {
		assertThat(messages().stream().flatMap((file) -> file.english().stream())).doesNotHaveDuplicates();
	}

	@Test
	void everyMessageInUseIsDefined() {
		Set<String> defined = sources().stream().flatMap((source) -> all(DEFINED, source)).collect(Collectors.toSet());
		assertThat(sources().stream().flatMap((source) -> all(SAID, source))).isNotEmpty().isSubsetOf(defined);
	}

	/** Only the operator knows where a manual can be reached. */
	@Test
	void noScriptLinksToAFixedSite() {
		assertThat(sources().stream().flatMap((source) -> all(FIXED_SITE, source))).isEmpty();
	}

	private static void followImports(Path module, List<Path> importers) {
		assertThat(importers).doesNotContain(module);
		List<Path> chain = Stream.concat(importers.stream(), Stream.of(module)).toList();
		all(IMPORTED, read(module)).forEach((name) -> followImports(module.resolveSibling(name).normalize(), chain));
	}

	private static Stream<String> all(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((found) -> found.group(1));
	}

	private static List<MessageKeys> messages() {
		return sources().stream().filter((source) -> source.contains("addMessages(")).map(MessageKeys::of).toList();
	}

	private static List<String> sources() {
		try (Stream<Path> files = Files.walk(ROOT.resolve("assets"))) {
			return files.filter((file) -> file.toString().endsWith(".js")).map(ConsoleFilesTests::read).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String read(Path file) {
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private record MessageKeys(List<String> english, List<String> chinese) {

		static MessageKeys of(String source) {
			int chineseStart = source.lastIndexOf("zh: {");
			assertThat(chineseStart).as("the Chinese messages of %s", source).isNotNegative();
			return new MessageKeys(all(DEFINED, source.substring(0, chineseStart)).toList(),
					all(DEFINED, source.substring(chineseStart)).toList());
		}

	}

}
