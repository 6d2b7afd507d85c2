package io.roster.command.config;

import java.time.Duration;

import io.roster.command.terminal.DurationConverter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of all commands that change the configuration.
 */
public final class WriteOptions {

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, which is recorded with the change.")
	public @Nullable String why;

	@Option(names = "--dry-run", description = "Only show the change. With --json, the field dryRun is true.")
	public boolean dryRun;

	@Option(names = "--wait", paramLabel = "DURATION", converter = DurationConverter.class,
			description = "How long to wait for the answers of running instances. By default 5s.")
	public Duration wait = Duration.ofSeconds(5);

	@Option(names = "--require-use", description = "Exit with 0 only if instances run, and all of them use the change. "
			+ "Exit with 1 if an instance refuses it, and otherwise with 75. The change stays written.")
	public boolean requireUse;

}
