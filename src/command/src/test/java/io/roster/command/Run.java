package io.roster.command;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import io.roster.command.terminal.Terminal;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One run of the command in this process.
 *
 * @param code the exit code
 * @param out the standard output
 * @param err the standard error
 */
public record Run(int code, String out, String err) {

	public static Run of(String... args) {
		return of(new ByteArrayOutputStream(), args);
	}

	/** Runs the command with a buffer whose output another thread can read meanwhile. */
	public static Run of(ByteArrayOutputStream out, String... args) {
		// In Git Bash on Windows, picocli colors the help even without a terminal.
		System.setProperty("picocli.ansi", "false");
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int code = Roster.run(new Terminal(out, err), args);
		return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

	/** The lines of a run that must have succeeded. */
	public List<String> lines() {
		assertThat(this.code).as(this.err).isZero();
		return this.out.lines().toList();
	}

	/** The whole output of a run that must have succeeded. */
	public JsonObject json() throws JsonParserException {
		assertThat(this.code).as(this.err).isZero();
		return JsonParser.object().from(this.out);
	}

	public void assertFailed(int expected, String... message) {
		assertThat(this.code).as(this.err).isEqualTo(expected);
		assertThat(this.err).startsWith("roster: ").contains(message).doesNotContain("\tat ", "not expected");
	}

}
