package io.roster.command;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import io.roster.command.terminal.Terminal;
import picocli.CommandLine;

/** Lists the subcommands in picocli's model of the command. */
public final class Subcommands {

	private Subcommands() {
	}

	/**
	 * Returns names such as {@code status} and {@code config set}, including hidden ones.
	 * Leaves out a command that only groups others.
	 */
	public static List<String> names() {
		return below(new Roster(new Terminal()).commandLine()).filter(Subcommands::isExecutable)
			.map((command) -> command.getCommandSpec().qualifiedName().substring("roster ".length()))
			.toList();
	}

	private static Stream<CommandLine> below(CommandLine parent) {
		return parent.getSubcommands()
			.values()
			.stream()
			.flatMap((command) -> Stream.concat(Stream.of(command), below(command)));
	}

	private static boolean isExecutable(CommandLine command) {
		Object implementation = command.getCommand();
		return command.getSubcommands().isEmpty() || implementation instanceof Runnable
				|| implementation instanceof Callable;
	}

}
