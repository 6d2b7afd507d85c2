package io.roster.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.io.ClassPathResource;

/**
 * A line of {@code operations.txt}: {@code [- ]METHOD PATH[ BODY][ => RESULT]} or
 * {@code roster ARGUMENTS[ => RESULT]}.
 *
 * @param timed false for a line that begins with a dash, which only prepares or tidies
 * @param name the method and the path, or the whole command
 * @param body JSON, or {@code @answer} for the bytes of the answer before
 * @param result {@code VARIABLE=JSON-POINTER} keeps a field of the answer, and
 * {@code findings} accepts the exit codes 1 and 2
 */
record Operation(boolean timed, String name, String body, String result) {

	static final String COMMAND = "roster ";

	/** Reads the paragraphs of the file. */
	static List<List<Operation>> readAll() throws IOException {
		String text = new ClassPathResource("operations.txt", Operation.class)
			.getContentAsString(StandardCharsets.UTF_8);
		return Stream.of(text.split("\n\n"))
			.map((paragraph) -> paragraph.lines()
				.filter((line) -> !line.startsWith("#"))
				.map(Operation::parse)
				.toList())
			.toList();
	}

	private static Operation parse(String line) {
		boolean timed = !line.startsWith("- ");
		String[] sides = line.substring(timed ? 0 : 2).split(" => ", 2);
		String result = (sides.length > 1) ? sides[1] : "";
		if (sides[0].startsWith(COMMAND)) {
			return new Operation(timed, sides[0], "", result);
		}
		String[] words = sides[0].split(" ", 3);
		return new Operation(timed, words[0] + " " + words[1], (words.length > 2) ? words[2] : "", result);
	}

	boolean isCommand() {
		return this.name.startsWith(COMMAND);
	}

	/**
	 * Tells whether this line times a route, such as {@code GET /api/v1/hosts/{host}}, or
	 * a command, such as {@code roster config get}.
	 */
	boolean covers(String wanted) {
		if (isCommand()) {
			// The script for completion has the names without their dashes.
			return (this.name.replace("-", "") + " ").startsWith(wanted + " ");
		}
		String route = withoutQuery(wanted).replaceAll("\\{\\w+}", "[^/]*\\\\{[^/]*");
		return this.timed && withoutQuery(this.name).matches(route);
	}

	private static String withoutQuery(String route) {
		return route.split("\\?", 2)[0];
	}

}
