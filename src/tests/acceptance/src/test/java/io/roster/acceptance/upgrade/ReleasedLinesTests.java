package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.http.openapi.ReleasedLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The settings and the monitoring of the last release work with this build. */
@Tag("slow")
class ReleasedLinesTests {

	/**
	 * Spring ignores unknown properties: a renamed property loses its value silently.
	 */
	@Test
	void propertiesKeepTheirNamesTypesAndDefaults() throws IOException {
		ReleasedLines.verify("properties.txt", BuildLines.properties(Build.present()));
	}

	@Test
	void metersKeepTheirNamesTagsAndUnits() throws IOException {
		ReleasedLines.verify("metrics.txt", BuildLines.meters(Build.present()));
	}

	@Test
	void theCommandLineKeepsItsOptions() throws IOException, InterruptedException {
		ReleasedLines.verify("commands.txt", BuildLines.options(Build.present()));
	}

	/** The help alone does not show what the program understands. */
	@Test
	void theCommandLineUnderstandsItsOptions() throws IOException, InterruptedException {
		List<String> lines = Files.readAllLines(Release.last().folder().resolve("commands.txt"));
		String options = lines.stream()
			.filter((line) -> line.startsWith("--"))
			.collect(Collectors.joining(" "))
			.replace(" N", " 1")
			.replace(" FOLDER", " target");
		List<String> actions = lines.stream()
			.filter((line) -> line.startsWith("member "))
			.flatMap((line) -> Stream.of(line.split(" ")[1].split("\\|")))
			.toList();
		assertThat(actions).isNotEmpty();
		for (String action : actions) {
			// No member has the number 0, so that nothing starts.
			String command = options + " member " + action + " 0";
			assertThat(BuildLines.quickstart(Build.present(), command)).as(command)
				.startsWith("member takes a number from 1");
		}
	}

}
