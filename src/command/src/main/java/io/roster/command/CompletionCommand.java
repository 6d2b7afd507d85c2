package io.roster.command;

import picocli.AutoComplete;
import picocli.CommandLine.Command;

/**
 * Lets a shell complete the command line.
 */
@Command(name = "completion", description = "Print a script with which bash and zsh complete this command.",
		footer = "In ~/.bashrc or ~/.zshrc: source <(roster completion)")
final class CompletionCommand extends Subcommand implements Runnable {

	@Override
	public void run() {
		terminal().out.println(AutoComplete.bash("roster", roster().commandLine()));
	}

}
