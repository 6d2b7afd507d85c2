package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.roster.acceptance.RunningApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** This build's server accepts what the servers of all releases accept. */
@Tag("upgrade")
@Tag("compatibility")
class AcceptedInputsIT {

	@TempDir
	private Path temporary;

	/** Inputs that several releases have are tested once. */
	static Set<Inputs> inputs() throws IOException {
		Set<Inputs> inputs = new LinkedHashSet<>();
		for (Release release : Release.tested()) {
			List<String> calls = Files.readAllLines(release.folder().resolve("calls.txt"));
			List<String> settings = Files.readAllLines(release.folder().resolve("settings.txt"));
			settings.forEach((each) -> inputs.add(new Inputs(each, each.equals(settings.get(0)) ? calls : List.of())));
		}
		return inputs;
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
