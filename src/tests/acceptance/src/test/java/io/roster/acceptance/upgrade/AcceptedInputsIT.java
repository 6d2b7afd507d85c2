package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** This build's server accepts what the server of the last release accepts. */
@Tag("upgrade")
@Tag("compatibility")
class AcceptedInputsIT {

	@TempDir
	private Path temporary;

	/** The calls were recorded with the first settings. */
	static Stream<Inputs> inputs() throws IOException {
		Path folder = Release.last().folder();
		List<String> calls = Files.readAllLines(folder.resolve("calls.txt"));
		List<String> settings = Files.readAllLines(folder.resolve("settings.txt"));
		List<String> intendedBreaks = Files.readAllLines(folder.resolveSibling("corrections.txt"));
		return settings.stream()
			.filter((each) -> !intendedBreaks.contains(each))
			.map((each) -> new Inputs(each, each.equals(settings.get(0)) ? calls : List.of()));
	}

	@ParameterizedTest
	@MethodSource("inputs")
	void settingsAndCallsAreAccepted(Inputs inputs) {
		try (RunningApplication server = AcceptedInputs.start(Build.present(), inputs.settings(), this.temporary)) {
			assertThat(inputs.calls()
				.stream()
				.map((call) -> call.substring(call.indexOf(' ') + 1))
				.map((call) -> AcceptedInputs.send(server, call) + " " + call))
				.containsExactlyElementsOf(inputs.calls());
		}
	}

	record Inputs(String settings, List<String> calls) {
	}

}
