package io.roster.http.openapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What users of the last release rely on, as text files in src/release with a line for
 * each fact. This build may add lines. It keeps each line, unless corrections.txt has it.
 */
public final class ReleasedLines {

	/** Stands between a thing and what is said of it. */
	public static final String OF = ": ";

	/**
	 * Begins what the caller must do. Such a line may go, and none may be added to a
	 * thing of a release.
	 */
	public static final String NEEDS = "needs ";

	private ReleasedLines() {
	}

	/**
	 * Checks that this build keeps the lines of the last release.
	 * @param file the name of the file in the folder of that release
	 * @param present the lines of this build
	 * @throws IOException if a file cannot be read
	 */
	public static void verify(String file, Collection<String> present) throws IOException {
		Path releases = releases();
		List<String> list = Files.readAllLines(releases.resolve("releases.txt"));
		String lastLine = list.get(list.size() - 1);
		Path released = releases.resolve(lastLine.substring(0, lastLine.indexOf(' '))).resolve(file);
		List<String> broken = broken(Files.readAllLines(released), present);
		broken.removeAll(Files.readAllLines(releases.resolve("corrections.txt")));
		assertThat(broken)
			.as("what %s promises and this build breaks: see src/maintainers/release.md", releases.relativize(released))
			.isEmpty();
	}

	static List<String> broken(Collection<String> released, Collection<String> present) {
		Set<String> old = new HashSet<>(released);
		Set<String> now = new HashSet<>(present);
		List<String> broken = new ArrayList<>(
				released.stream().filter((line) -> !line.contains(OF + NEEDS) && !now.contains(line)).toList());
		present.stream()
			.filter((line) -> line.contains(OF + NEEDS) && !old.contains(line))
			.filter((line) -> old.contains(line.substring(0, line.indexOf(OF))))
			.forEach(broken::add);
		return broken;
	}

	private static Path releases() {
		Path folder = Path.of("").toAbsolutePath();
		while (!Files.isDirectory(folder.resolve("src/release"))) {
			folder = Objects.requireNonNull(folder.getParent(), "no folder above has src/release");
		}
		return folder.resolve("src/release");
	}

}
