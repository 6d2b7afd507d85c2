package io.roster.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.roster.acceptance.documentation.SourceFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every test runs in one of the two scripts of {@code .ci}, or their README lists it as
 * run by hand.
 */
@Tag("slow")
class CiScriptsTests {

	private static final String TAG = "@Tag\\(\"([\\w-]+)\"\\)";

	private static final String PROFILE = "(?s)<profile>.*?<id>([\\w-]+)</id>";

	private static final String SELECTED_TAGS = "(?m)(?:^tags='|^ .* suite | -Dgroups=)([\\w|-]+)";

	private final Path root = Repository.root();

	@Test
	void eachTagAndProfileBelongsToAScriptOrIsRunByHand() throws IOException {
		Set<String> names = new TreeSet<>();
		for (Path file : files(".*/src/test/.*\\.(java|kt)|.*pom\\.xml")) {
			names.addAll(find(file.endsWith("pom.xml") ? PROFILE : TAG, Files.readString(file)));
		}
		Set<String> byHand = listed("by hand");
		Set<String> scripted = selectedBy(".ci/run");
		scripted.addAll(selectedBy(".ci/release"));
		assertThat(byHand).doesNotContainAnyElementsOf(scripted);
		names.removeAll(scripted);
		assertThat(names).as("what no script selects").isEqualTo(byHand);
	}

	/** Maven splits these elements at spaces, which the folder of a checkout may have. */
	@Test
	void noCommandLineOfTheBuildHasAPathWithoutQuotes() throws IOException {
		for (Path pom : files(".*pom\\.xml")) {
			assertThat(find("<(?:commandlineArgs|argLine|[\\w-]+\\.jvm)>([^<]*)<", Files.readString(pom)))
				.as(pom.toString())
				.map((line) -> line.replaceAll("\"[^\"]*\"", ""))
				.noneMatch((line) -> line.matches("(?is).*\\$\\{[\\w.]*(dir|directory|folder|home|repository)}.*"));
		}
	}

	@ParameterizedTest
	@CsvSource({ ".ci/run", ".ci/release" })
	void thePageSaysWhatAScriptSelects(String script) throws IOException {
		assertThat(listed("`" + script + "`")).isEqualTo(selectedBy(script));
	}

	@Test
	void eachPartOfTheReleaseCheckRunsByDefaultAndHasAJobAndARow() throws IOException {
		String script = read(".ci/release");
		Set<String> parts = find("(?m)^part-([\\w-]+)\\(\\)", script.replace('_', '-'));

		assertThat(parts).isNotEmpty()
			.isEqualTo(find("(?m)^parts=\\((.*)\\)", script))
			.isEqualTo(find("part: \\[(.*)]", read(".github/workflows/release-check.yml")))
			.isEqualTo(find("(?m)^\\| `\\.ci/release ([\\w-]+)` ", read(".ci/README.md")));
	}

	@Test
	void eachTestThatTheGuaranteesOfTheLocksCiteRunsInAScript() throws IOException {
		Set<String> scripted = find(SELECTED_TAGS, read(".ci/run") + read(".ci/release"));
		List<Path> tests = files(".*(Tests|IT)\\.java");
		Set<String> cited = find("`(\\w+(?:Tests|IT))`", read("src/docs/explanation/guarantees.md"));

		assertThat(cited).isNotEmpty()
			.allSatisfy((name) -> assertThat(tests).as(name).anyMatch((file) -> file.endsWith(name + ".java")));
		for (Path file : files(".*/(" + String.join("|", cited) + ")(?<=IT)\\.java")) {
			Set<String> tags = find("(?m)^" + TAG, Files.readString(file));
			if (tags.contains("foreign")) {
				// That part leaves out the tests that need foreign programs.
				tags.remove("faults");
			}
			assertThat(tags).as("the tags of %s", file).containsAnyElementsOf(scripted);
		}
	}

	/** The profile {@code slow} does not select such a class, whatever its tag is. */
	@Test
	void eachClassWithRealProcessesHasATagThatSelectsIt() throws IOException {
		Set<String> groups = listed("by hand");
		groups.addAll(find(SELECTED_TAGS, read(".ci/run") + read(".ci/release")));
		assertThat(files(".*IT\\.java")).isNotEmpty()
			.allSatisfy(
					(file) -> assertThat(find("(?m)^" + TAG, Files.readString(file))).containsAnyElementsOf(groups));
	}

	/** A class with another name would not run, and no script would report that. */
	@Test
	void eachClassWithTestsHasANameThatMavenRuns() throws IOException {
		Pattern test = Pattern.compile("(?m)^\\s*@(\\w*Test|TestFactory)\\b");
		Pattern inherited = Pattern.compile("(?m)^(public )?(abstract class|interface) ");
		for (Path file : files(".*/src/test/.*\\.(java|kt)")) {
			String source = Files.readString(file);
			if (test.matcher(source).find() && !inherited.matcher(source).find()) {
				assertThat(file.getFileName().toString()).matches(".*(Tests|IT)\\.java|.*Tests\\.kt");
			}
		}
	}

	@ParameterizedTest
	@EnabledOnOs(OS.LINUX)
	@CsvSource({ "a.SaleTests, '', 0, ''", "a.SaleTests$Nested, '', 0, ''",
			"a.SaleTests, <skipped/>, 1, Skipped: a.SaleTests sells",
			"a.SaleTestsOfOthers, '', 1, Did not run: shop/src/test/java/a/SaleTests.java" })
	void aTestThatDidNotRunFailsTheScripts(String reported, String result, int code, String message,
			@TempDir Path checkout) throws Exception {
		Path source = Files.createDirectories(checkout.resolve("shop/src/test/java/a")).resolve("SaleTests.java");
		Files.writeString(source, "class SaleTests {}");
		Files.writeString(
				Files.createDirectories(checkout.resolve("shop/target/surefire-reports")).resolve("TEST-a.xml"),
				"<testcase name=\"sells\" classname=\"%s\">%n%s%n</testcase>".formatted(reported, result));
		Process check = new ProcessBuilder("bash", this.root.resolve(".ci/all-ran").toString())
			.directory(checkout.toFile())
			.redirectInput(Files.writeString(checkout.resolve("input"), checkout.relativize(source) + "\n").toFile())
			.redirectErrorStream(true)
			.start();
		assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains(message);
		assertThat(check.waitFor()).isEqualTo(code);
	}

	private Set<String> selectedBy(String script) throws IOException {
		Set<String> names = find(SELECTED_TAGS, read(script));
		names.addAll(find("[ (]-P([\\w,-]+)", read(script)));
		// Properties activate these.
		if (read(script).contains("-Dsuite=")) {
			names.addAll(List.of("suite", "lock-faults-suite", "upgrade-suite"));
		}
		if (!read(script).contains("-Dlibraries")) {
			names.add("applications");
		}
		if (read(script).contains("-Dother-versions.skip=false")) {
			names.addAll(List.of("other-versions", "shedlock"));
		}
		return names;
	}

	/** The names in the last cell of a row. */
	private Set<String> listed(String row) throws IOException {
		String line = read(".ci/README.md").lines()
			.filter((each) -> each.startsWith("| " + row + " |"))
			.findFirst()
			.orElseThrow();
		return find("`([\\w-]+)`", line.substring(line.lastIndexOf(" | ")));
	}

	private List<Path> files(String path) throws IOException {
		return SourceFiles.in(this.root).stream().filter((file) -> file.toUri().getPath().matches(path)).toList();
	}

	private String read(String file) throws IOException {
		return Files.readString(this.root.resolve(file));
	}

	private static Set<String> find(String pattern, String text) {
		Set<String> names = new TreeSet<>();
		Pattern.compile(pattern)
			.matcher(text)
			.results()
			.forEach((match) -> names.addAll(List.of(match.group(1).split("[,| ]+"))));
		return names;
	}

}
