package io.roster.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The public types of the libraries, as the manual lists them. */
public final class JavaApi {

	/** The page with the list. */
	public static final String PAGE = "src/docs/reference/java-api.md";

	/** The modules whose jars an application gets. */
	public static final List<String> MODULES = List.of("src/core/ssl", "src/core/coordination", "src/core/discovery",
			"src/libraries/discovery-spring-boot-starter", "src/libraries/fencing-guard", "src/core/locks",
			"src/libraries/lock-client", "src/libraries/testing");

	/** The end of a row: a package, and its types. */
	private static final Pattern ROW = Pattern.compile("(?m)\\| `(io\\.roster[.a-z]+)` \\| (.+) \\|$");

	private JavaApi() {
	}

	/**
	 * Returns the qualified names of the listed types.
	 * @param checkout the folder of the root pom, also that of a release
	 */
	public static Set<String> types(Path checkout) throws IOException {
		Set<String> types = new TreeSet<>();
		for (var row : ROW.matcher(Files.readString(checkout.resolve(PAGE))).results().toList()) {
			for (String name : row.group(2).replace("`", "").split(", ")) {
				types.add(row.group(1) + "." + name);
			}
		}
		if (types.isEmpty()) {
			throw new IllegalStateException(checkout.resolve(PAGE) + " lists no types");
		}
		return types;
	}

}
