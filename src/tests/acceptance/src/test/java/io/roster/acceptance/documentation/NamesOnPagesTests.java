package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Users copy the names of properties and Maven profiles from the pages. */
@Tag("slow")
class NamesOnPagesTests {

	private static final String METADATA = "target/classes/META-INF/spring-configuration-metadata.json";

	private static final String PAGES = "((.*/)?README.*|CONTRIBUTING|src/docs/(?!reference/).*|src/maintainers/.*)\\.md";

	/** Not a logger, such as {@code io.roster.audit}. */
	private static final Pattern PROPERTY = Pattern.compile("(?<![\\w./-])(roster(?:\\.[a-z][a-z-]*){2,})");

	private static final Pattern PROFILE = Pattern.compile("mvnw [^\\n`]*?-P([a-z-]+)");

	@Test
	void everyPropertyExists() throws IOException {
		String metadata = metadata();
		String meters = Files.readString(Repository.root().resolve("src/docs/reference/metrics.md"));
		assertThat(names(PROPERTY)).hasSizeGreaterThan(20)
			.filteredOn((name) -> !meters.contains("| `" + name + "`"))
			.filteredOn((name) -> !metadata.contains("\"" + name + "\""))
			.as("properties that no module has")
			.isEmpty();
	}

	@Test
	void everyProfileExists() throws IOException {
		String pom = Files.readString(Repository.root().resolve("pom.xml"));
		assertThat(names(PROFILE)).contains("demo")
			.filteredOn((name) -> !pom.contains("<id>" + name + "</id>"))
			.as("profiles that pom.xml does not have")
			.isEmpty();
	}

	/** What all modules say of their properties. */
	private static String metadata() throws IOException {
		Path root = Repository.root();
		try (Stream<Path> folders = Repository.modules(root)) {
			return texts(folders.map((folder) -> folder.resolve(METADATA)).filter(Files::exists));
		}
	}

	/**
	 * Returns the names on all pages except those of the reference, which have their own
	 * tests.
	 */
	private static Set<String> names(Pattern name) throws IOException {
		Path root = Repository.root();
		Stream<Path> pages = SourceFiles.in(root).stream().filter((file) -> Repository.name(file).matches(PAGES));
		return name.matcher(texts(pages)).results().map((match) -> match.group(1)).collect(Collectors.toSet());
	}

	private static String texts(Stream<Path> files) throws IOException {
		StringBuilder texts = new StringBuilder();
		for (Path file : files.toList()) {
			texts.append(Files.readString(file));
		}
		return texts.toString();
	}

}
