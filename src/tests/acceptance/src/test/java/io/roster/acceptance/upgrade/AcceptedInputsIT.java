package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.roster.acceptance.RunningApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
	@Test
	void callsAreAccepted() throws IOException {
		List<String> calls = Files.readAllLines(Release.last().folder().resolve("calls.txt"));
		try (RunningApplication server = AcceptedInputs.start(Build.present(), settings().getFirst(), this.temporary)) {
			assertThat(calls.stream()
				.map((call) -> call.substring(call.indexOf(' ') + 1))
				.map((call) -> AcceptedInputs.send(server, call) + " " + call)).containsExactlyElementsOf(calls);
		}
	}

	@ParameterizedTest
	@MethodSource("otherSettings")
	@Tag("variant")
	void otherSettingsAreAccepted(String settings) {
		try (RunningApplication server = AcceptedInputs.start(Build.present(), settings, this.temporary)) {
			assertThat(server.isAlive()).isTrue();
		}
	}

	static Stream<String> otherSettings() throws IOException {
		List<String> intendedBreaks = Files.readAllLines(Release.last().folder().resolveSibling("corrections.txt"));
		return settings().stream().skip(1).filter((each) -> !intendedBreaks.contains(each));
	}

	private static List<String> settings() throws IOException {
		return Files.readAllLines(Release.last().folder().resolve("settings.txt"));
	}

}
