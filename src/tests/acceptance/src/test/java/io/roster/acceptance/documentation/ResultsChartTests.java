package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import io.roster.acceptance.documentation.ResultsChart.Bar;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the chart of measurements.md against the benchmark's results.
 * {@code ./mvnw -Preference} draws it again.
 */
@Tag("slow")
class ResultsChartTests {

	private static final Pattern FIGURE = Pattern.compile(" (\\d[\\d,.]*)( s\\b)?");

	private static final int CALL_RATIO_COLUMN = 6;

	private static final int LOCK_RATIO_COLUMN = 3;

	private final List<String> results;

	ResultsChartTests() throws IOException {
		this.results = Files.readAllLines(Repository.root().resolve("src/tests/benchmarks/results.txt"));
	}

	@Test
	void theChartShowsTheCurrentResults() throws IOException {
		String chart = ResultsChart
			.draw(List.of(new Bar("Read 10,000 instances (Curator)", speedByTimes("first snapshot of 10,000")),
					new Bar("Use a new instance (Curator)", speedByTimes("start until the load balancer")),
					new Bar("Drop a killed instance (Curator)", speedByTimes("`kill -9` until it can")),
					new Bar("CPU for Eureka clients (Eureka)", eurekaLoad(2) / eurekaLoad(1)),
					new Bar("CPU of a RestClient call (Spring Cloud)",
							1 / figure("`RestClient` | 4 | 4 |", CALL_RATIO_COLUMN)),
					lockBar("One client, one lock", "1 client", "Curator"),
					lockBar("One client, one lock", "1 client", "Redisson"),
					lockBar("One client, one lock", "1 client", "durable Redisson"),
					lockBar("One client, one lock", "1 client", "ShedLock"),
					lockBar("64 clients, 64 locks", "64 clients, own locks", "Curator"),
					lockBar("64 clients, 64 locks", "64 clients, own locks", "Redisson"),
					lockBar("64 clients, 64 locks", "64 clients, own locks", "durable Redisson"),
					lockBar("64 clients, 64 locks", "64 clients, own locks", "ShedLock"),
					lockBar("64 clients, one lock", "64 clients, one lock", "Curator"),
					lockBar("64 clients, one lock", "64 clients, one lock", "Redisson"),
					lockBar("64 clients, one lock", "64 clients, one lock", "durable Redisson"),
					new Bar("One lock name in new JVMs (Curator)", speedByTimes("a pair at 5 pairs/s, one name, in")),
					new Bar("New lock names in new JVMs (Curator)", speedByTimes("a pair at 5 pairs/s, new names, in")),
					new Bar("One lock name over a network (Curator)",
							speedByTimes("1 ms on each hop, one name, after")),
					new Bar("New lock names over a network (Curator)",
							speedByTimes("1 ms on each hop, new names, after"))));
		Path file = Repository.root().resolve("src/docs/images/measurements.svg");
		if (Boolean.getBoolean("reference.write")) {
			Files.writeString(file, chart);
		}
		assertThat(Files.readString(file)).as("The chart is outdated. Run ./mvnw -Preference, and commit it")
			.isEqualToNormalizingNewlines(chart);
	}

	private Bar lockBar(String label, String load, String peer) {
		String row = rows(load + ", three members").filter((line) -> line.contains("| " + peer + " "))
			.findFirst()
			.orElseThrow(() -> new AssertionError("results.txt has no row " + load + " with " + peer));
		return new Bar(label + " (" + peer + ")", number(row, LOCK_RATIO_COLUMN));
	}

	/** Returns a server's share of a core, without the JIT compilers. */
	private double eurekaLoad(int column) {
		String row = rows("1,000 clients, every 30 s").findFirst().orElseThrow();
		return number(row, column) - number(row.replaceAll("[\\d.]+% of a processor \\(compilers", ""), column);
	}

	private double speedByTimes(String row) {
		return figure(row, 2) / figure(row, 1);
	}

	private double figure(String rowStart, int column) {
		String row = rows(rowStart).findFirst()
			.orElseThrow(() -> new AssertionError("results.txt has no row " + rowStart));
		return number(row, column);
	}

	private Stream<String> rows(String start) {
		return this.results.stream().filter((line) -> line.startsWith("| " + start));
	}

	/** Returns the first number in a cell. Seconds are converted to milliseconds. */
	private static double number(String row, int column) {
		Matcher figure = FIGURE.matcher(row.split("\\|", -1)[column + 1]);
		assertThat(figure.find()).as("a number in column %d of %s", column, row).isTrue();
		double number = Double.parseDouble(figure.group(1).replace(",", ""));
		return (figure.group(2) != null) ? number * 1000 : number;
	}

}
