package io.roster.quickstart;

import java.io.PrintStream;
import java.time.Clock;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/**
 * Prints the demo's output for the user. This class is thread-safe.
 */
final class Console {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

	private final PrintStream out;

	private final Clock clock;

	Console(PrintStream out, Clock clock) {
		this.out = out;
		this.clock = clock;
	}

	/**
	 * Prints the text as a line.
	 */
	void print(String text) {
		this.out.println(text);
	}

	/**
	 * Prints the text as a line, prefixed with the current time.
	 */
	void printEvent(String text) {
		print(LocalTime.now(this.clock).format(TIME) + "  " + text);
	}

}
