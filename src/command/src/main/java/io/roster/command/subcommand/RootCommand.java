package io.roster.command.subcommand;

import io.roster.command.api.ServerOptions;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine;

/**
 * The top-level command, which provides the global options to its subcommands.
 */
public interface RootCommand {

	/**
	 * Returns the options that select the servers and the credentials.
	 */
	ServerOptions server();

	/**
	 * Returns the terminal of this run.
	 */
	Terminal terminal();

	/**
	 * Creates a parser with all subcommands.
	 */
	CommandLine commandLine();

}
