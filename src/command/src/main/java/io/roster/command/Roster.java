package io.roster.command;

import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.command.api.ServerOptions;
import io.roster.command.backup.BackupCommand;
import io.roster.command.backup.InspectCommand;
import io.roster.command.backup.RaiseTokensCommand;
import io.roster.command.backup.RestoreCommand;
import io.roster.command.config.ConfigCommand;
import io.roster.command.events.EventsCommand;
import io.roster.command.help.CompletionCommand;
import io.roster.command.help.ManualCommand;
import io.roster.command.locks.LockCommand;
import io.roster.command.locks.LocksCommand;
import io.roster.command.locks.RevokeCommand;
import io.roster.command.services.DrainCommand;
import io.roster.command.services.HostsCommand;
import io.roster.command.services.LanesCommand;
import io.roster.command.services.ServicesCommand;
import io.roster.command.services.UndrainCommand;
import io.roster.command.status.DoctorCommand;
import io.roster.command.status.StatusCommand;
import io.roster.command.subcommand.RootCommand;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.tasks.TasksCommand;
import io.roster.command.teams.TeamsCommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The entry point of the {@code roster} command. Lists all subcommands if it is run
 * without arguments.
 */
@Command(name = "roster", sortOptions = false, sortSynopsis = false, usageHelpAutoWidth = true,
		synopsisSubcommandLabel = "COMMAND", versionProvider = Roster.Version.class,
		description = "Shows and changes services, locks and configuration, and runs commands under a lock.",
		footer = { "",
				"On a machine of Roster, no configuration is necessary. Elsewhere, set ROSTER_URL to the address of "
						+ "registry-server, and ROSTER_KEY to an API key if the server asks for one. "
						+ "With several addresses, the command also asks the next server if one is silent for 3 s. "
						+ "It sends a change only once." },
		exitCodeListHeading = "%nExit codes:%n",
		exitCodeList = { "0:success", "1:the server has refused the call, or something is wrong",
				"64:the command line is wrong", "69:no server answers, or none reaches ZooKeeper" })
public final class Roster implements RootCommand {

	/**
	 * The subcommands by name, in the order in which the help lists them.
	 */
	private static final Map<String, Class<? extends Subcommand>> COMMANDS = new LinkedHashMap<>();

	static {
		COMMANDS.put("status", StatusCommand.class);
		COMMANDS.put("events", EventsCommand.class);
		COMMANDS.put("services", ServicesCommand.class);
		COMMANDS.put("hosts", HostsCommand.class);
		COMMANDS.put("drain", DrainCommand.class);
		COMMANDS.put("undrain", UndrainCommand.class);
		COMMANDS.put("lanes", LanesCommand.class);
		COMMANDS.put("lock", LockCommand.class);
		COMMANDS.put("locks", LocksCommand.class);
		COMMANDS.put("revoke", RevokeCommand.class);
		COMMANDS.put("tasks", TasksCommand.class);
		COMMANDS.put("config", ConfigCommand.class);
		COMMANDS.put("backup", BackupCommand.class);
		COMMANDS.put("restore", RestoreCommand.class);
		COMMANDS.put("inspect", InspectCommand.class);
		COMMANDS.put("raise-tokens", RaiseTokensCommand.class);
		COMMANDS.put("teams", TeamsCommand.class);
		COMMANDS.put("doctor", DoctorCommand.class);
		COMMANDS.put("completion", CompletionCommand.class);
		COMMANDS.put("manual", ManualCommand.class);
	}

	@Mixin
	final ServerOptions server = new ServerOptions();

	@Mixin
	final Terminal terminal;

	@Option(names = { "-h", "--help" }, usageHelp = true, scope = ScopeType.INHERIT, description = "Show this help.")
	boolean help;

	@Option(names = "--version", versionHelp = true, description = "Show the version.")
	boolean version;

	Roster(Terminal terminal) {
		this.terminal = terminal;
	}

	/**
	 * Runs a subcommand and exits the JVM with its exit code. Interrupts the remaining
	 * threads first, so that they do not delay the exit.
	 * @param args the arguments, of which the first non-option names the subcommand
	 */
	public static void main(String[] args) {
		int exitCode = run(args);
		// On exit, the JVM waits 300 ms for threads that are in a system call. Each open
		// HTTP client has such a thread, as has a closed lock client for late releases.
		Thread.currentThread().getThreadGroup().interrupt();
		System.exit(exitCode);
	}

	/**
	 * Returns whether a word is the name of a subcommand.
	 * @param word the word to check, such as the first argument
	 * @return {@code true} for {@code status}, {@code services} and so on
	 */
	public static boolean isCommand(String word) {
		return COMMANDS.containsKey(word);
	}

	/** Disables logging in this JVM, runs a command, and returns its exit code. */
	static int run(String... args) {
		// The command prints its own messages.
		System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
		System.setProperty("slf4j.internal.verbosity", "WARN");
		return run(new Terminal(), args);
	}

	/**
	 * Runs a command with the given terminal, or prints the help if there are no
	 * arguments. Sets system properties that disable unused picocli features.
	 * @return the command's exit code, 0 for the help, 64 if an argument is not valid
	 * UTF-8, or 1 if the command succeeded but its output could not be written
	 */
	static int run(Terminal terminal, String... args) {
		// No option needs these converters, and picocli would load all of them.
		System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
		System.setProperty("picocli.disable.closures", "true");
		CommandLine line = commandLineFor(terminal, args);
		if (args.length == 0) {
			line.usage(terminal.out);
			return 0;
		}
		if (Stream.of(args).anyMatch((arg) -> arg.indexOf('\ufffd') >= 0)) {
			terminal.err
				.println("roster: " + describeUnreadableArgument(System.getProperty("sun.jnu.encoding", "UTF-8")));
			return Failure.USAGE;
		}
		int code = line.execute(args);
		// The output may have been lost to a full disk or a closed pipe.
		if (code == 0 && terminal.out.checkError()) {
			return Failure.REFUSED;
		}
		return code;
	}

	/**
	 * Explains why Java could not decode an argument.
	 * @param encoding the encoding of the locale, in which Java reads the arguments
	 */
	static String describeUnreadableArgument(String encoding) {
		if (encoding.equalsIgnoreCase("UTF-8")) {
			return "an argument is not in UTF-8";
		}
		return "an argument cannot be read, because the locale has the encoding " + encoding
				+ ". Set LC_ALL=C.UTF-8, or another UTF-8 locale that 'locale -a' lists";
	}

	/**
	 * Building a subcommand's model takes longer than most calls, so this leaves out the
	 * subcommands that no argument names. Only the help and usage errors need them.
	 */
	static CommandLine commandLineFor(Terminal terminal, String... args) {
		CommandLine named = new Roster(terminal).commandLine(List.of(args)::contains);
		return runsSubcommand(named, args) ? named : new Roster(terminal).commandLine();
	}

	private static boolean runsSubcommand(CommandLine line, String[] args) {
		try {
			List<CommandLine> path = line.parseArgs(args).asCommandLineList();
			Object last = path.getLast().getCommand();
			boolean isExecutable = last instanceof Runnable || last instanceof Callable || last instanceof Method;
			return isExecutable && path.stream().noneMatch(CommandLine::isUsageHelpRequested);
		}
		catch (ParameterException _) {
			return false;
		}
	}

	@Override
	public ServerOptions server() {
		return this.server;
	}

	@Override
	public Terminal terminal() {
		return this.terminal;
	}

	@Override
	public CommandLine commandLine() {
		return commandLine((_) -> true);
	}

	private CommandLine commandLine(Predicate<String> isNeeded) {
		CommandLine line = new CommandLine(this);
		addSubcommands(line, COMMANDS, isNeeded);
		line.setOut(new PrintWriter(this.terminal.out, true, StandardCharsets.UTF_8));
		line.setErr(new PrintWriter(this.terminal.err, true, StandardCharsets.UTF_8));
		// Keep arguments that begin with '@', such as those for curl, as they are.
		line.setExpandAtFiles(false);
		line.setParameterExceptionHandler((ex, _) -> handleUsageError(ex));
		line.setExecutionExceptionHandler((ex, _, _) -> handleFailure(ex));
		return line;
	}

	private static void addSubcommands(CommandLine parent, Map<String, Class<? extends Subcommand>> types,
			Predicate<String> isNeeded) {
		types.forEach((name, type) -> {
			if (isNeeded.test(name)) {
				CommandLine child = new CommandLine(type);
				Subcommand command = child.getCommand();
				addSubcommands(child, command.subcommands(), isNeeded);
				for (Method method : CommandLine.getCommandMethods(type, null)) {
					if (isNeeded.test(method.getName())) {
						child.addSubcommand(method.getName(), method);
					}
				}
				parent.addSubcommand(name, child);
			}
		});
	}

	private int handleUsageError(ParameterException ex) {
		String message = ex.getMessage();
		if (ex instanceof UnmatchedArgumentException
				&& ex.getCommandLine().getCommandSpec().qualifiedName().equals("roster config set")) {
			// The message would quote the argument, which may be a part of a password.
			message = "there is an unknown option, or too many arguments. Put a value with spaces in quotes. "
					+ "If it begins with -, put -- before the application";
		}
		this.terminal.err.println("roster: " + message);
		UnmatchedArgumentException.printSuggestions(ex, this.terminal.err);
		this.terminal.err
			.println("Usage: " + ex.getCommandLine().getHelp().synopsis(0).strip().replaceAll("\\s+", " "));
		return Failure.USAGE;
	}

	private int handleFailure(Exception ex) {
		if (ex instanceof Failure failure) {
			this.terminal.printError(failure.getMessage());
			return failure.exitCode();
		}
		this.terminal.printError("this was not expected: " + ex);
		return Failure.REFUSED;
	}

	/**
	 * Provides the version from the manifest of the JAR that contains this class.
	 */
	static final class Version implements CommandLine.IVersionProvider {

		@Override
		public String[] getVersion() {
			String version = Roster.class.getPackage().getImplementationVersion();
			return new String[] { Objects.requireNonNullElse(version, "unknown") };
		}

	}

}
