package io.roster.http.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The table of the page {@value #PAGE} that says which role may do what to which kind of
 * thing. What an endpoint does is written as {@code thing: verb}, such as
 * {@code instances: register}.
 */
final class RoleTable {

	private static final String PAGE = "src/docs/how-to/secure.md";

	private static final String HEAD = "| Resource | Everyone | `viewer` | `client` | `operator` |";

	/** The columns, and with them the least role that has a verb. */
	private static final List<String> ROLES = List.of(EndpointCalls.OPEN, "viewer", "client", "operator");

	private final Map<String, List<String>> rows = new LinkedHashMap<>();

	private RoleTable(List<String> lines) {
		int head = lines.indexOf(HEAD);
		assertThat(head).as("the line of %s '%s'", PAGE, HEAD).isNotNegative();
		// Behind the line under the head.
		lines.stream().skip(head + 2).takeWhile((line) -> line.startsWith("|")).forEach((line) -> {
			List<String> cells = Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
			this.rows.put(cells.get(1), cells.subList(2, 2 + ROLES.size()));
		});
	}

	/** Reads the table, from the folder of any module. */
	static RoleTable read() throws IOException {
		Path folder = Path.of("").toAbsolutePath();
		while (!Files.exists(folder.resolve(PAGE))) {
			folder = Objects.requireNonNull(folder.getParent(), "no folder above has " + PAGE);
		}
		return new RoleTable(Files.readAllLines(folder.resolve(PAGE)));
	}

	/** The least role that may do something, or {@link EndpointCalls#OPEN}. */
	String role(String deed) {
		String[] parts = deed.split(": ", 2);
		List<String> cells = Objects.requireNonNull(this.rows.get(parts[0]),
				() -> "The table of roles in " + PAGE + " has no row '" + parts[0] + "'");
		for (int i = 0; i < ROLES.size(); i++) {
			if (cells.get(i).matches("(?:.*\\W)?" + parts[1] + "(?:\\W.*)?")) {
				return ROLES.get(i);
			}
		}
		throw new AssertionError(
				"The row '%s' of the table of roles in %s has no '%s'".formatted(parts[0], PAGE, parts[1]));
	}

}
