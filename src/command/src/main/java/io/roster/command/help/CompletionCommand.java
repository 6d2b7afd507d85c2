package io.roster.command.help;

import io.roster.command.subcommand.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/**
 * The {@code roster completion} command, which prints a completion script for bash and
 * zsh.
 */
@Command(name = "completion", description = "Print a script with which bash and zsh complete this command.",
		footer = "In ~/.bashrc or ~/.zshrc: source <(roster completion)")
public final class CompletionCommand extends Subcommand implements Runnable {

	@Override
	public void run() {
		terminal().out.println(AutoComplete.bash("roster", roster().commandLine()));
	}

}
