package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DocumentationTests {

	/** Where a meter gets its name. */
	private static final Pattern METER = Pattern.compile(
			"(?:builder|[gG]auge|[cC]ounter|[tT]imer|gaugeMapSize|OBSERVATION =)\\(?\\s*(?:registry, )?\"(roster[.a-z]+)\"");

	private static final Pattern METER_ROW = Pattern.compile("(?m)^\\| `(roster[.a-z]+)`");

	@Test
	void allLinksAndAnchorsResolve() throws IOException {
		List<Page> pages = Page.all();
		assertThat(pages).hasSizeGreaterThan(10);
		assertThat(pages).flatMap(Page::brokenLinks).as("broken links").isEmpty();
	}

	@Test
	void theReadmeIsShortAndItsTranslationHasTheSameHeadings() throws IOException {
		Path readme = Repository.root().resolve("README.md");
		assertThat(Files.readAllLines(readme)).hasSizeLessThanOrEqualTo(130);
		assertThat(Page.read(Repository.root().resolve("README.zh.md")).levels()).isEqualTo(Page.read(readme).levels());
	}

	@Test
	void theMetricsPageHasAllMeters() throws IOException {
		Path page = Repository.root().resolve("src/docs/reference/metrics.md");
		assertThat(matches(METER_ROW, Files.readString(page))).as("the meters in src/docs/reference/metrics.md")
			.containsExactlyElementsOf(meters());
	}

	private static Set<String> meters() throws IOException {
		Set<String> meters = new TreeSet<>();
		try (Stream<Path> modules = Repository.modules(Repository.root())) {
			for (Path sources : modules.map((module) -> module.resolve("src/main/java"))
				.filter(Files::isDirectory)
				.toList()) {
				try (Stream<Path> files = Files.walk(sources)) {
					for (Path file : files.filter((each) -> each.toString().endsWith(".java")).toList()) {
						meters.addAll(matches(METER, Files.readString(file)));
					}
				}
			}
		}
		return meters;
	}

	private static Set<String> matches(Pattern pattern, String text) {
		return pattern.matcher(text)
			.results()
			.map((match) -> match.group(1))
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
