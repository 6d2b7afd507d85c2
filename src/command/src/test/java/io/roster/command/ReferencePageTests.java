package io.roster.command;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.command.terminal.Terminal;
import io.roster.http.openapi.GeneratedSection;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Makes the reference page of the command from the same model as the help. */
class ReferencePageTests {

	@Test
	void thePageHasEachCommandOptionAndExitCode() throws IOException {
		GeneratedSection.verify("reference/command.md", "commands",
				sections(new Roster(new Terminal()).commandLine()).collect(Collectors.joining("\n\n", "", "\n")));
	}

	private static Stream<String> sections(CommandLine command) {
		CommandSpec spec = command.getCommandSpec();
		UsageMessageSpec usage = spec.usageMessage();
		if (usage.hidden()) {
			return Stream.empty();
		}
		// Reflection lists the methods of a command in no fixed order.
		Stream<String> below = command.getSubcommands()
			.keySet()
			.stream()
			.sorted()
			.map(command.getSubcommands()::get)
			.distinct()
			.flatMap(ReferencePageTests::sections);
		Stream<String> own = Stream.of("## " + spec.qualifiedName(), text(usage.description()), synopsis(spec),
				table("Argument",
						Stream.<ArgSpec>concat(spec.positionalParameters().stream(), spec.options().stream())
							.filter((argument) -> !argument.hidden() && !argument.inherited())
							.map((argument) -> row(name(argument), argument.description()))
							.toList()),
				table("Exit code",
						usage.exitCodeList()
							.entrySet()
							.stream()
							.map((code) -> row(code.getKey(), code.getValue()))
							.toList()),
				text(usage.footer()));
		return Stream.concat(own.filter((part) -> !part.isEmpty()), below);
	}

	private static String synopsis(CommandSpec spec) {
		spec.usageMessage().autoWidth(false).width(200).abbreviateSynopsis(true);
		String lines = new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
		return lines.lines().map((line) -> "    " + line.strip()).collect(Collectors.joining("\n"));
	}

	private static String name(ArgSpec argument) {
		if (argument instanceof OptionSpec option) {
			return String.join(", ", option.names()) + ((option.arity().max() > 0) ? " " + option.paramLabel() : "");
		}
		return argument.paramLabel();
	}

	private static String table(String heading, List<String> rows) {
		return rows.isEmpty() ? "" : "| " + heading + " | Meaning |\n|---|---|\n" + String.join("\n", rows);
	}

	private static String row(String name, String... meaning) {
		return "| `%s` | %s |".formatted(name.replace("|", "\\|"),
				text(meaning).replaceAll("\\s+", " ").replace("|", "\\|"));
	}

	/** An indented line of the help is an example. */
	private static String text(String... paragraphs) {
		return Stream.of(paragraphs)
			.flatMap((paragraph) -> paragraph.replace("%n", "\n").replace("%%", "%").lines())
			.filter((line) -> !line.isBlank())
			.map((line) -> line.startsWith(" ") ? "    " + line.strip()
					: line.replaceAll("\\$?ROSTER_\\w+", "`$0`").replace("<", "&lt;"))
			.collect(Collectors.joining("\n\n"));
	}

}
