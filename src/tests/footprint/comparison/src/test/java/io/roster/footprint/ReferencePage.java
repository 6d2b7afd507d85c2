package io.roster.footprint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The tables that describe what Roster changes in an application: the inventory in the
 * README of these tests, and the defaults in the manual.
 */
final class ReferencePage {

	private static final Path INVENTORY = Path.of("../README.md");

	private static final Path MANUAL = Path.of("../../../docs/reference/java-api.md");

	private static final Pattern CODE = Pattern.compile("`([^`]+)`");

	private final List<Row> rows = new ArrayList<>();

	ReferencePage() throws IOException {
		readTables(INVENTORY);
		readTables(MANUAL);
	}

	private void readTables(Path file) throws IOException {
		String heading = "";
		for (String line : Files.readAllLines(file)) {
			if (line.startsWith("#")) {
				heading = line.replaceFirst("#+ ", "");
			}
			else if (line.startsWith("| ")) {
				this.rows.add(new Row(heading, List.of(line.substring(1).split("\\|"))));
			}
		}
	}

	/** Returns the names in the first column of a section's table. */
	List<String> names(String heading) {
		return rows(heading).stream().flatMap((row) -> row.code(0).stream()).toList();
	}

	/** Returns the names of the rows whose last column has none of the given switches. */
	List<String> namesLeftBy(List<String> switches, String heading) {
		return rows(heading).stream()
			.filter((row) -> row.code(row.cells().size() - 1).stream().noneMatch(switches::contains))
			.flatMap((row) -> row.code(0).stream())
			.toList();
	}

	/**
	 * Returns the first value in the second column for each name of a section's table.
	 */
	Map<String, String> values(String heading) {
		Map<String, String> values = new TreeMap<>();
		for (Row row : rows(heading)) {
			for (String name : row.code(0)) {
				values.put(name, row.code(1).get(0));
			}
		}
		return values;
	}

	private List<Row> rows(String heading) {
		return this.rows.stream().filter((row) -> row.heading().equals(heading)).toList();
	}

	private record Row(String heading, List<String> cells) {

		List<String> code(int column) {
			return CODE.matcher(this.cells.get(column)).results().map((match) -> match.group(1)).toList();
		}

	}

}
