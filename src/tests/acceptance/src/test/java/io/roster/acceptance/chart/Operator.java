package io.roster.acceptance.chart;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import io.roster.acceptance.InstalledCommand;
import io.roster.acceptance.console.Chromium;
import io.roster.acceptance.console.ConsolePage;

import static io.roster.acceptance.chart.StagedService.AWAIT;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Looks at a server with {@code roster status} and with the console's overview. In an
 * expected line, an ellipsis stands for any text.
 */
final class Operator implements AutoCloseable {

	static final String CALM = "Nothing needs attention. [calm]";

	private static final String OVERVIEW_LINES = """
			(lines) => lines.map((line) => (line.querySelector('span') ?? line).textContent.trim() +
				' [' + line.className.replace('finding', '').trim() + ']')""";

	private final URI server;

	private final InstalledCommand roster;

	private final Chromium chromium;

	Operator(Path folder, URI server) throws IOException {
		this.server = server;
		this.roster = new InstalledCommand(folder, server);
		this.chromium = new Chromium();
	}

	/** Waits for all lines of the overview, each with its tone in brackets. */
	void assertOverview(List<String> expected) {
		try (ConsolePage console = openOverview()) {
			AWAIT.untilAsserted(() -> {
				List<?> lines = (List<?>) console.page().locator(".attention > li").evaluateAll(OVERVIEW_LINES);
				assertLines("the overview", Objects.requireNonNull(lines).stream().map(String::valueOf).toList(),
						expected);
			});
		}
	}

	private ConsolePage openOverview() {
		return ConsolePage.open(this.chromium.browser(), this.server).go("");
	}

	/** Asserts the exit code of the status, and all its findings in their order. */
	void assertStatus(int exitCode, List<String> expected) throws IOException, InterruptedException {
		InstalledCommand.Answer status = this.roster.run("status");
		List<String> findings = status.output()
			.lines()
			.filter((line) -> line.startsWith("! "))
			.map((line) -> line.substring(2))
			.toList();
		assertLines("the status", findings, expected);
		assertThat(status.output().contains("All is well.")).as(status.output()).isEqualTo(findings.isEmpty());
		assertThat(status.code()).as(status.output()).isEqualTo(exitCode);
	}

	private static void assertLines(String source, List<String> lines, List<String> expected) {
		assertThat(lines).as(source)
			.zipSatisfy(expected,
					(line, text) -> assertThat(line).matches(Pattern.quote(text).replace("…", "\\E.*\\Q")));
	}

	@Override
	public void close() {
		this.chromium.close();
	}

}
