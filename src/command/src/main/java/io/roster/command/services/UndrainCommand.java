package io.roster.command.services;

import io.roster.command.subcommand.Subcommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster undrain} command, which puts an instance back into service.
 */
@Command(name = "undrain", description = "Put an instance back into service.")
public final class UndrainCommand extends Subcommand implements Runnable {

	@Parameters(index = "0", paramLabel = "SERVICE", description = "The name of the service.")
	String service = "";

	@Parameters(index = "1", paramLabel = "INSTANCE", description = "The address or the id of the instance.")
	String instance = "";

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, for the change log.")
	@Nullable String why;

	/** Fails if the instance's own status or health check keeps it out of service. */
	@Override
	public void run() {
		DrainCommand.setStatus(this, this.service, this.instance, "UP", this.why);
	}

}
