package io.roster.registry.shared.findings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the kinds with the manual's table and with the console's messages.
 */
class KindTests {

	private static final Pattern ROW = Pattern.compile("<!-- ([a-z-]+) --> \\| (\\S) \\|");

	private static final Pattern KEY = Pattern.compile("(?m)^ +'attention\\.([\\w.-]+)':");

	/** The overview has no line for these kinds. */
	private static final Set<Kind> SHOWN_ELSEWHERE = Set.of(Kind.EJECTED, Kind.NO_LOCK_SERVICE);

	@Test
	void theManualHasEachKindWithItsExitCodeAndNoOther() throws IOException {
		// The command does not list the console's own lines, so they have no exit code.
		List<MatchResult> rows = ROW.matcher(Files.readString(Path.of("../src/docs/how-to/operate.md")))
			.results()
			.filter((row) -> Character.isDigit(row.group(2).charAt(0)))
			.toList();
		assertThat(rows.stream().map((row) -> row.group(1)).distinct())
			.containsExactlyInAnyOrderElementsOf(Stream.of(Kind.values()).map(Kind::code).toList());
		assertThat(rows.stream().map((row) -> row.group(1) + " " + row.group(2)))
			.containsAll(Stream.of(Kind.values()).map((kind) -> kind.code() + " " + exitCode(kind.level)).toList());
	}

	@Test
	void theConsoleHasEachKindInChineseAndNoneInEnglish() throws IOException {
		List<String> english = new ArrayList<>();
		List<String> chinese = new ArrayList<>();
		try (Stream<Path> files = Files.walk(Path.of("src/main/resources/static/assets"))) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".js")).toList()) {
				String[] parts = Files.readString(file).split("\n  zh: \\{", 2);
				english.addAll(keysOf(parts[0]));
				chinese.addAll((parts.length > 1) ? keysOf(parts[1]) : List.of());
			}
		}
		List<String> keys = Stream.of(Kind.values())
			.filter((kind) -> !SHOWN_ELSEWHERE.contains(kind))
			.flatMap(KindTests::messagesOf)
			.toList();
		assertThat(chinese).containsAll(keys);
		assertThat(english).isNotEmpty().doesNotContainAnyElementsOf(keys);
	}

	@Test
	void theApiHasTheCodeAndThePlural() {
		JsonMapper json = JsonMapper.shared();
		assertThat(json.readTree(json.writeValueAsString(Finding.of(Kind.TASK_PAUSED, "a", "Text."))))
			.isEqualTo(json.readTree("""
					{"kind":"task-paused","level":"NOTICE","subject":"a","arguments":{},"text":"Text.",
					"plural":"tasks are paused","command":"roster tasks"}"""));
	}

	/** The overview never combines limits, because no page lists them. */
	private static Stream<String> messagesOf(Kind kind) {
		boolean isCombined = kind.plural != null && kind != Kind.LIMIT;
		return isCombined ? Stream.of(kind.code(), kind.code() + ".many") : Stream.of(kind.code());
	}

	private static List<String> keysOf(String source) {
		return KEY.matcher(source).results().map((key) -> key.group(1)).toList();
	}

	private static int exitCode(Level level) {
		return switch (level) {
			case CRITICAL -> 2;
			case WARNING, PLANNED -> 1;
			case NOTICE -> 0;
		};
	}

}
