package io.roster.command.terminal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class TerminalTests {

	@Test
	void columnsAreAlignedAlsoWithWideCharactersAndEscapes() {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		new Terminal(out, OutputStream.nullOutputStream())
			.printTable(List.of(List.of("NAME", "UP"), List.of("发票", "1"), List.of("a\tb", "2"), List.of("last", "")));
		assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactly("NAME      UP", "发票      1",
				"a\\u0009b  2", "last");
	}

	@Test
	void controlCharactersAreEscaped() {
		assertThat(Terminal.escape("\u001b[2J\nZürich" + (char) 0x202e)).isEqualTo("\\u001b[2J\\u000aZürich\\u202e");
	}

	@ParameterizedTest
	@CsvSource({ "abc, 3", "发票, 4", "한글, 4", "e\u0301, 1", "\ud83d\udeb2, 2" })
	void theWidthIsTheNumberOfColumns(String text, int columns) {
		assertThat(Terminal.width(text)).isEqualTo(columns);
	}

	@ParameterizedTest
	@CsvSource({ "PT-5S, 0s", "PT0.9S, 0s", "PT59S, 59s", "PT61S, 1m 1s", "PT2H5M9S, 2h 5m", "PT1H9S, 1h",
			"PT49H, 2d 1h" })
	void aSpanHasItsTwoLargestUnits(Duration time, String expected) {
		assertThat(Terminal.formatDuration(time)).isEqualTo(expected);
	}

	@Test
	void aTimeOfAnotherDayHasItsDate() {
		assertThat(Terminal.formatTime("2020-06-15T12:00:00Z")).matches("2020-06-1[56] \\d\\d:\\d\\d");
	}

	@Test
	void onlyTheFirstLineAnswersAQuestion() {
		answer(" Yes\r\n");
		assertThatThrownBy(() -> answer("\nyes\n")).hasMessageStartingWith("nothing was changed");
		assertThatThrownBy(() -> answer("")).hasMessageStartingWith("nothing was changed");
	}

	private static void answer(String typed) {
		Terminal terminal = new Terminal(OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
		terminal.requireYes("Go on?", new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
	}

}
