package io.roster.command.backup;

import java.util.Map;

import io.roster.command.api.Api;
import io.roster.command.subcommand.Subcommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code roster raise-tokens} command, which raises the lower bound for new fencing
 * tokens.
 */
@Command(name = "raise-tokens",
		description = "Raise the fencing tokens above all earlier ones, after ZooKeeper has lost data.",
		footer = "A restore does this, too. Held locks keep their tokens.")
public final class RaiseTokensCommand extends Subcommand implements Runnable {

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, which is recorded with the change.")
	@Nullable String why;

	@Override
	public void run() {
		createApi().change("POST", Api.withReason("/ensemble/raise-tokens", this.why), Map.of());
		terminal().printJson(Map.of("tokensRaised", true));
		terminal().print("The fencing tokens were raised.");
	}

}
