package io.roster.command.subcommand;

import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.ServerOptions;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Base class for the subcommands of {@code roster}, providing access to the server and
 * the terminal.
 * <p>
 * A subcommand can have its own subcommands: its {@code @Command} methods, and the
 * classes in {@link #subcommands()}. They are added only when a run needs them, so a
 * class with such methods must set {@code addMethodSubcommands = false}.
 */
public abstract class Subcommand {

	@Spec
	@SuppressWarnings("NullAway.Init")
	private CommandSpec spec;

	/**
	 * Returns the classes of the nested subcommands by name, in the order of the help.
	 */
	public Map<String, Class<? extends Subcommand>> subcommands() {
		return Map.of();
	}

	/**
	 * Returns the top-level command, which holds the global options.
	 */
	protected RootCommand roster() {
		return (RootCommand) this.spec.root().userObject();
	}

	/**
	 * Creates a new API client. Each call loads the API key and the trusted certificates.
	 */
	public Api createApi() {
		ServerOptions server = roster().server();
		return server.createApi(server.urls(), terminal());
	}

	public Terminal terminal() {
		return roster().terminal();
	}

	/** Returns whether the command line has the option with the given name. */
	protected boolean hasOption(String name) {
		return this.spec.commandLine().getParseResult().hasMatchedOption(name);
	}

	/**
	 * Creates the error for a wrong combination of arguments, which is printed with the
	 * command's synopsis. The message is not escaped.
	 */
	protected ParameterException usageError(String message) {
		return new ParameterException(this.spec.commandLine(), message);
	}

	/**
	 * Returns the exit code for a command that has printed a response, and prints a
	 * warning if the data is stale.
	 * @param outputShowsStaleness whether the output includes the field {@code stale}. If
	 * not, stale data results in {@link Failure#UNAVAILABLE} so that scripts can detect
	 * it
	 */
	protected int exitCodeAfter(JsonObject response, boolean outputShowsStaleness) {
		if (!response.getBoolean("stale")) {
			return 0;
		}
		terminal().warnOfStaleData();
		return outputShowsStaleness ? 0 : Failure.UNAVAILABLE;
	}

}
