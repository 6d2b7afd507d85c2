package io.roster.acceptance.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.command.Run;
import io.roster.command.Subcommands;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the {@code roster} command in the test's process, which saves the start of a JVM
 * for each call.
 *
 * @param options the options that precede the arguments of each call
 * @param input the text on the standard input
 * @param tested collects the subcommands that have printed a result
 */
record InProcessCommand(List<String> options, String input, Set<String> tested) {

	private static final List<String> LONGEST_NAME_FIRST = Subcommands.names()
		.stream()
		.sorted(Comparator.comparingInt(String::length).reversed())
		.toList();

	/** Returns the same command with a text on its standard input. */
	InProcessCommand answering(String text) {
		return new InProcessCommand(this.options, text, this.tested);
	}

	/** Runs a subcommand, whose name must precede all options. */
	Run run(String... arguments) {
		return run(new ByteArrayOutputStream(), arguments);
	}

	/**
	 * Runs a subcommand, and makes a concurrent change when the subcommand begins to
	 * print. By then, the subcommand has read its preview, and has not written yet.
	 */
	Run runDisturbedBy(Runnable change, String... arguments) {
		return run(new ByteArrayOutputStream() {

			@Override
			public synchronized void write(byte[] bytes, int offset, int length) {
				if (size() == 0) {
					change.run();
				}
				super.write(bytes, offset, length);
			}

		}, arguments);
	}

	private Run run(ByteArrayOutputStream out, String[] arguments) {
		InputStream keyboard = System.in;
		System.setIn(new ByteArrayInputStream(this.input.getBytes(StandardCharsets.UTF_8)));
		try {
			Run run = Run.of(out, withOptions(arguments));
			if (!run.out().isEmpty()) {
				this.tested.add(subcommandOf(arguments));
			}
			return run;
		}
		finally {
			System.setIn(keyboard);
		}
	}

	String[] withOptions(String... arguments) {
		return Stream.concat(this.options.stream(), Stream.of(arguments)).toArray(String[]::new);
	}

	private static String subcommandOf(String[] arguments) {
		String line = String.join(" ", arguments) + " ";
		return LONGEST_NAME_FIRST.stream().filter((name) -> line.startsWith(name + " ")).findFirst().orElseThrow();
	}

	/** Runs a subcommand that must succeed, and returns its output and its warnings. */
	String output(String... arguments) {
		Run run = run(arguments);
		assertThat(run.code()).as(run.out() + run.err()).isZero();
		return run.out() + run.err();
	}

	/** Runs a subcommand that must succeed, and returns its {@link #rowsOf rows}. */
	List<String> rows(String... arguments) {
		Run run = run(arguments);
		assertThat(run.code()).as(run.out() + run.err()).isZero();
		return rowsOf(run);
	}

	/**
	 * Returns the lines of the output, with {@code |} between the columns and
	 * {@code TIME} in place of a recent time. An empty cell has no column.
	 */
	static List<String> rowsOf(Run run) {
		// After midnight, the command adds the date to the times of the day before.
		String recentTime = "(?<!T)\\d\\d:\\d\\d:\\d\\d|" + LocalDate.now().minusDays(1) + " 23:\\d\\d";
		return run.out()
			.lines()
			.map((line) -> line.strip().replaceAll(recentTime, "TIME").replaceAll(" {2,}", "|"))
			.toList();
	}

}
