package io.roster.command;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Server;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * What all subcommands of {@link Roster} use: the server, and the terminal.
 */
abstract class Subcommand {

	@Spec
	@SuppressWarnings("NullAway.Init")
	private CommandSpec spec;

	Roster roster() {
		return (Roster) this.spec.root().userObject();
	}

	/** Makes a new client, which reads the key and the certificates. */
	Api api() {
		Server server = roster().server;
		return server.api(server.urls());
	}

	Terminal terminal() {
		return roster().terminal;
	}

	/**
	 * Ends a command that has shown an answer. Stale data gets a warning.
	 * @param isMarked whether the output has the field {@code stale}. Otherwise a script
	 * needs the exit code to recognize stale data
	 */
	int exitCodeAfter(JsonObject shown, boolean isMarked) {
		if (!shown.getBoolean("stale")) {
			return 0;
		}
		terminal().warnOfStaleData();
		return isMarked ? 0 : Failure.UNAVAILABLE;
	}

}
