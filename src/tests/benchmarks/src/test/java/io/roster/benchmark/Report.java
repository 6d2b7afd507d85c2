package io.roster.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

import io.roster.acceptance.Repository;

/**
 * Prints the rows of the results, each when it is known, and writes them to
 * {@code target/results.txt}, or to {@code -Dbenchmark.results}. A time is given as its
 * median, its 99th percentile and how many were measured; the ratio is that of the
 * medians.
 */
final class Report {

	private static final Path FILE = Repository.root()
		.resolve(System.getProperty("benchmark.results", "src/tests/benchmarks/target/results.txt"));

	private final int members;

	private boolean begun;

	private Report(int members) {
		this.members = members;
	}

	/** Begins the results with what they are measured on. */
	static void machine() throws IOException {
		String factor = Factor.ENLARGED ? "; " + Factor.OPTION : "";
		Files.deleteIfExists(FILE);
		long memory = Runtime.getRuntime().maxMemory() >> 20;
		print("%s, %d processors (%s), JDK %s, heap %,d MB; everything on this machine%s%n",
				System.getProperty("os.name"), Runtime.getRuntime().availableProcessors(), processor(),
				Runtime.version(), memory, factor);
	}

	/** Prints a paragraph between the tables. */
	static void note(String text) {
		print("%n%s%n", text);
	}

	private static String processor() {
		Path file = Path.of("/proc/cpuinfo");
		if (!Files.isReadable(file)) {
			return System.getProperty("os.arch");
		}
		try {
			return Files.readAllLines(file)
				.stream()
				.filter((line) -> line.startsWith("model name"))
				.map((line) -> line.substring(line.indexOf(':') + 1).strip())
				.findFirst()
				.orElse(System.getProperty("os.arch"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Begins a table.
	 * @param members of the ensemble that is measured
	 * @return the table
	 */
	static Report of(int members) {
		return new Report(members);
	}

	/** Times that are the less the better. */
	void times(String what, String roster, Samples ours, String peer, Samples theirs) {
		row(what, "`" + roster + "` " + ours, "`" + peer + "` " + theirs, ratio(theirs.median() / ours.median()));
	}

	/** Any figures. */
	void row(String what, String roster, String peer, String ratio) {
		if (!this.begun) {
			heading();
			this.begun = true;
		}
		print("| %s, %s | %s | %s | %s |%n", what, (this.members == 1) ? "one member" : members(), roster, peer, ratio);
	}

	/** A table with columns of its own. The usual table begins again after it. */
	void table(List<String> heading, List<List<String>> rows, List<String> notes) {
		print("%n| %s |%n|%s%n", String.join(" | ", heading), "---|".repeat(heading.size()));
		rows.forEach((row) -> print("| %s |%n", String.join(" | ", row)));
		print("%n");
		notes.forEach((note) -> print("%s%n", note));
		this.begun = false;
	}

	private static void heading() {
		print("%n| median, p99 (how many) | Roster | peer | ratio |%n|---|---|---|---|%n");
	}

	private static void print(String format, Object... values) {
		String text = String.format(Locale.ROOT, format, values);
		System.out.print(text);
		try {
			Files.writeString(FILE, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String members() {
		return switch (this.members) {
			case 3 -> "three members";
			case 5 -> "five members";
			default -> this.members + " members";
		};
	}

	private static String ratio(double faster) {
		if (faster > 0.9 && faster < 1.1) {
			return "alike";
		}
		double times = (faster > 1) ? faster : 1 / faster;
		return String.format(Locale.ROOT, (times < 10) ? "%.1f times %s" : "%,.0f times %s", times,
				(faster > 1) ? "faster" : "slower");
	}

}
