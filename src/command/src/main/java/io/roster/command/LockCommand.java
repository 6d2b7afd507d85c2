package io.roster.command;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.roster.command.api.Api;
import io.roster.command.api.Server;
import io.roster.command.api.TrustedCertificates;
import io.roster.command.job.GuardedProcess;
import io.roster.command.job.StopSignal;
import io.roster.command.terminal.DurationConverter;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.locks.client.LockClientBuilder;
import io.roster.locks.client.LockException;
import io.roster.locks.client.LockUnavailableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * Runs a command while it holds a lock.
 */
@Command(name = "lock", customSynopsis = "roster lock [OPTIONS] LOCK -- COMMAND [ARGUMENTS]",
		description = "Run a command while holding a lock.",
		footer = { "",
				"The command gets the fencing token as $ROSTER_FENCING_TOKEN. If the lock is lost, the command is ended: by "
						+ "SIGTERM, and before others can get the lock by SIGKILL.",
				"", "For example: roster lock invoices --wait 0s -- ./send-invoices.sh" },
		exitCodeListHeading = "%nExit codes:%n",
		exitCodeList = { "*:that of the command", "64:the command line is wrong", "69:no lock service answers",
				"74:the lock was lost before the command ended", "75:the lock was not free within --wait" })
final class LockCommand extends Subcommand implements Callable<Integer> {

	private static final int LOCK_SERVICE_PORT = 8770;

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final long PAUSE_MS = 500;

	@Parameters(index = "0", paramLabel = "LOCK", description = "The name of the lock.")
	String lock = "";

	@Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", parameterConsumer = CommandWords.class,
			description = "The command with its arguments, after --.")
	List<String> command = List.of();

	@Option(names = "--ttl", paramLabel = "TIME", defaultValue = "30s", converter = DurationConverter.class,
			description = "How long the lock stays held if this machine dies. 30s by default, at least 10s.")
	Duration ttl = Duration.ZERO;

	@Option(names = "--wait", paramLabel = "TIME", converter = DurationConverter.class,
			description = "How long to wait for the lock. By default for ever, and 0s with --keep.")
	@Nullable Duration wait;

	@Option(names = "--keep", paramLabel = "TIME", converter = DurationConverter.class,
			description = "Keep others out for at least this time, up to the TTL, also if the command ends earlier. So a job that "
					+ "several machines start at the same time runs once, unless they --wait.")
	@Nullable Duration keep;

	@Option(names = "--owner", paramLabel = "NAME",
			description = "The name that the console shows. By default, the process and the machine.")
	@Nullable String owner;

	@Option(names = "--lock-service", paramLabel = "URL",
			description = "The address of lock-service. By default $ROSTER_LOCKS_URL, the server of --url, or port "
					+ LOCK_SERVICE_PORT + " of its host.")
	@Nullable String lockService;

	/** What runs under the lock. Guarded by this. */
	private @Nullable GuardedProcess process;

	@Override
	public Integer call() throws Exception {
		if (this.lock.isBlank()) {
			throw new Failure(Failure.USAGE, "the name of the lock is empty");
		}
		if (this.ttl.compareTo(GuardedProcess.SHORTEST_TTL) < 0) {
			throw new Failure(Failure.USAGE, "--ttl must be at least " + Terminal.span(GuardedProcess.SHORTEST_TTL));
		}
		if (this.keep != null && this.keep.compareTo(this.ttl) > 0) {
			throw new Failure(Failure.USAGE, "--keep cannot be longer than --ttl");
		}
		List<URI> urls = lockServices();
		LockClientBuilder builder = LockClient.builder().urls(urls).bearerToken(roster().server::key);
		TrustedCertificates trusted = roster().server.trusted(urls);
		if (trusted != null) {
			builder.sslContext(trusted::context);
		}
		if (this.owner != null) {
			builder.owner(this.owner);
		}
		LockClient client = builder.build();
		for (StopSignal signal : StopSignal.values()) {
			signal.handle(this::stop);
		}
		// Also a place in the queue is given up, or somebody would wait for its TTL.
		Runtime.getRuntime().addShutdownHook(new Thread(client::close));
		try (client) {
			return run(acquire(client)
				.orElseThrow(() -> new Failure(Failure.LATER, "the lock " + this.lock + " is not free")));
		}
		catch (LockUnavailableException ex) {
			throw new Failure(Failure.UNAVAILABLE, String.valueOf(ex.getMessage()));
		}
		catch (LockException ex) {
			throw new Failure(Failure.REFUSED, String.valueOf(ex.getMessage()));
		}
	}

	/** Without a job, this method keeps the monitor to the end, so no job starts. */
	private synchronized void stop(StopSignal signal) {
		if (this.process != null) {
			this.process.stop(signal);
		}
		else {
			System.exit(signal.exitCode());
		}
	}

	/** The replicas of the lock service, one of which has just answered. */
	private List<URI> lockServices() throws InterruptedException {
		Server server = roster().server;
		Map<String, String> environment = System.getenv();
		// The last one is there in a container of registry-server.
		String told = (this.lockService != null) ? this.lockService : environment.getOrDefault("ROSTER_LOCKS_URL",
				environment.getOrDefault("ROSTER_CONSOLE_LOCKSERVICE", ""));
		List<URI> urls = told.isBlank() ? server.urls() : Server.parse(told);
		Api.Answer answer = firstAnswer(server.api(urls));
		if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND && told.isBlank()) {
			// A registry-server alone: its lock-service is beside it.
			urls = urls.stream()
				.map((url) -> URI.create(url.getScheme() + "://" + url.getHost() + ":" + LOCK_SERVICE_PORT))
				.toList();
			answer = firstAnswer(server.api(urls));
		}
		answer.require();
		return urls;
	}

	/** A server may be starting again. */
	private static Api.Answer firstAnswer(Api api) throws InterruptedException {
		long giveUpAt = System.nanoTime() + PATIENCE.toNanos();
		while (true) {
			try {
				return api.read("/locks?limit=1");
			}
			catch (Failure ex) {
				if (ex.exitCode() != Failure.UNAVAILABLE || System.nanoTime() - giveUpAt >= 0) {
					throw ex;
				}
				Thread.sleep(PAUSE_MS);
			}
		}
	}

	private Optional<HeldLock> acquire(LockClient client) throws Exception {
		// A waiter would get a kept lock afterwards, and run the job a second time.
		Duration byDefault = (this.keep != null) ? Duration.ZERO : AcquireOptions.FOREVER;
		Duration maxWait = (this.wait != null) ? this.wait : byDefault;
		CompletableFuture<Optional<HeldLock>> acquired = client.tryAcquireAsync(this.lock,
				AcquireOptions.defaults().withTtl(this.ttl).withMaxWait(maxWait));
		try {
			return acquired.copy().orTimeout(1, TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			if (!acquired.isDone() && !maxWait.isZero()) {
				terminal().printError("waits for the lock " + this.lock);
			}
		}
		try {
			return acquired.join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof LockException known) {
				throw known;
			}
			throw new Failure(Failure.LATER, "the wait for the lock " + this.lock + " has ended: " + ex.getCause());
		}
	}

	private int run(HeldLock held) throws IOException, InterruptedException {
		if (this.keep != null) {
			held.keepAtLeast(this.keep);
		}
		GuardedProcess job;
		// Also a lease that was revoked is released: others wait for its end.
		try (held) {
			job = start(held);
			job.await();
		}
		return job.exitCode();
	}

	private synchronized GuardedProcess start(HeldLock held) {
		if (!held.isHeld()) {
			throw new Failure(Failure.LOST, "the lock %s was lost before the command began".formatted(this.lock));
		}
		try {
			this.process = new GuardedProcess(this.command, held, terminal()::printError);
			return this.process;
		}
		catch (IOException ex) {
			throw new Failure(Failure.REFUSED,
					"the command cannot be started, which needs Linux with util-linux: " + ex.getMessage());
		}
	}

	/**
	 * Takes all words from the command on. Without {@code --}, an option among them could
	 * be meant for the command or for roster.
	 */
	static final class CommandWords implements IParameterConsumer {

		@Override
		public void consumeParameters(Stack<String> rest, ArgSpec parameter, CommandSpec spec) {
			List<String> all = spec.commandLine().getParseResult().originalArgs();
			int first = all.size() - rest.size();
			List<String> words = List.copyOf(all.subList(first, all.size()));
			if (!all.subList(0, first).contains("--")) {
				for (String word : words) {
					if (word.matches("(?s)-[-A-Za-z].*")) {
						throw new ParameterException(spec.commandLine(),
								"'" + word + "' follows the command: write -- before the command");
					}
				}
			}
			rest.clear();
			parameter.setValue(words);
		}

	}

}
