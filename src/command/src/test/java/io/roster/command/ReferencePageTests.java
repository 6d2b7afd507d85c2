package io.roster.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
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

import static org.assertj.core.api.Assertions.assertThat;

/** Makes the reference page of the command from the same model as the help. */
class ReferencePageTests {

	private static final String PAGE = "reference/command.md";

	/** From this number of commands on, an option with the same meaning is shared. */
	private static final int SHARED_FROM = 3;

	private final List<CommandSpec> commands = visibleCommands(new Roster(new Terminal()).commandLine()).toList();

	private final List<String> sharedRows = sharedRows(this.commands);

	@Test
	void thePageHasEachCommandOptionAndExitCode() throws IOException {
		GeneratedSection.verify(PAGE, "commands",
				this.commands.stream().flatMap(this::section).collect(Collectors.joining("\n\n", "", "\n")));
		GeneratedSection.verify(PAGE, "shared options", table("Option", this.sharedRows) + "\n");
	}

	/** The commands name a shared option without its meaning. */
	@Test
	void eachSharedOptionHasOneMeaning() {
		assertThat(this.sharedRows).map((row) -> row.split("[` ]+")[1]).doesNotHaveDuplicates();
	}

	private static Stream<CommandSpec> visibleCommands(CommandLine command) {
		if (command.getCommandSpec().usageMessage().hidden()) {
			return Stream.empty();
		}
		// Reflection lists the methods of a command in no fixed order.
		Stream<CommandSpec> below = command.getSubcommands()
			.keySet()
			.stream()
			.sorted()
			.map(command.getSubcommands()::get)
			.distinct()
			.flatMap(ReferencePageTests::visibleCommands);
		return Stream.concat(Stream.of(command.getCommandSpec()), below);
	}

	private static List<String> sharedRows(List<CommandSpec> commands) {
		List<String> rows = commands.stream()
			.flatMap((command) -> arguments(command).stream())
			.filter(ArgSpec::isOption)
			.map(ReferencePageTests::row)
			.toList();
		return rows.stream().distinct().filter((row) -> Collections.frequency(rows, row) >= SHARED_FROM).toList();
	}

	private static List<ArgSpec> arguments(CommandSpec spec) {
		return Stream.<ArgSpec>concat(spec.positionalParameters().stream(), spec.options().stream())
			.filter((argument) -> !argument.hidden() && !argument.inherited())
			.toList();
	}

	private Stream<String> section(CommandSpec spec) {
		List<String> ownRows = new ArrayList<>();
		List<String> sharedNames = new ArrayList<>();
		for (ArgSpec argument : arguments(spec)) {
			if (this.sharedRows.contains(row(argument))) {
				sharedNames.add("`" + name(argument) + "`");
			}
			else {
				ownRows.add(row(argument));
			}
		}
		UsageMessageSpec usage = spec.usageMessage();
		List<String> exitCodes = usage.exitCodeList()
			.entrySet()
			.stream()
			.map((code) -> row(code.getKey(), code.getValue()))
			.toList();
		return Stream
			.of("## " + spec.qualifiedName(), text(usage.description()), synopsis(spec), table("Argument", ownRows),
					sharedOptions(sharedNames), table("Exit code", exitCodes), text(usage.footer()))
			.filter((part) -> !part.isEmpty());
	}

	private static String sharedOptions(List<String> names) {
		return names.isEmpty() ? "" : "[Shared options](#shared-options): " + String.join(", ", names);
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

	private static String row(ArgSpec argument) {
		return row(name(argument), argument.description());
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
