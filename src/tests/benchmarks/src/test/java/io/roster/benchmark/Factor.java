package io.roster.benchmark;

/**
 * The option {@code -Dbenchmark.factor}, which shows costs that grow faster than the
 * work. A part multiplies its size by the factor, divides its repetitions, and skips the
 * rows that have no size. The shorter warm-up leaves the code colder, so compare a figure
 * with its peer in the same run.
 */
final class Factor {

	private static final String PROPERTY = "benchmark.factor";

	/** Beyond this, one machine runs out of ports and open files. */
	private static final int MAX = 10;

	static final int VALUE = parse(System.getProperty(PROPERTY, "1"));

	static final boolean ENLARGED = VALUE > 1;

	/** Gives another JVM the same factor. */
	static final String OPTION = "-D" + PROPERTY + "=" + VALUE;

	private Factor() {
	}

	private static int parse(String text) {
		int value = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
		if (value < 1 || value > MAX) {
			throw new IllegalArgumentException(
					PROPERTY + " must be a whole number from 1 to " + MAX + ", but is '" + text + "'");
		}
		return value;
	}

	static int multiply(int size) {
		return size * VALUE;
	}

	/** Leaves at least one. */
	static int divide(int repetitions) {
		return Math.max(1, repetitions / VALUE);
	}

}
