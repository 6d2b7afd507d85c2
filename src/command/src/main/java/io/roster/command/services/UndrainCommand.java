package io.roster.command.services;

import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code roster undrain} command, which puts an instance, or the drained instances of
 * a host, back into service.
 */
@Command(name = "undrain", customSynopsis = "roster undrain [OPTIONS] (SERVICE INSTANCE | --host HOST)",
		description = "Put an instance, or the drained instances of a host, back into service.",
		footer = { "",
				"--host changes only a status that an operator has set, and names that operator. "
						+ "It also clears the status of instances that have expired. If an instance cannot be changed, "
						+ "the exit code is 1. It is safe to repeat the command." })
public final class UndrainCommand extends StatusChangeCommand {

	@Option(names = "--out-of-service", description = "With --host: also bring back instances that are OUT_OF_SERVICE.")
	boolean includesOutOfService;

	@Override
	String status() {
		return "UP";
	}

	@Override
	boolean protectsLastInstance() {
		return false;
	}

	@Override
	List<String> hostOptions() {
		return List.of("--dry-run", "--fingerprint", "--out-of-service");
	}

	@Override
	void changeHost(Host host) {
		JsonObject body = createHostRequest(this.includesOutOfService);
		HostReport report = new HostReport(
				host.change(createApi(), "undrain", this.fingerprint, body).requireSuccess());
		report.print(terminal());
		List<String> waiting = report.notUpYet();
		if (!waiting.isEmpty()) {
			terminal().print(Terminal.escape(
					"Not up until their own status or their health check allows it: " + String.join(", ", waiting)));
		}
		int left = report.countLeftOutOfService();
		if (left > 0 && !this.includesOutOfService) {
			terminal().print("To bring back the %s with the status OUT_OF_SERVICE, add --out-of-service."
				.formatted(Terminal.formatCount(left, "instance")));
		}
		report.requireNoFailures(terminal());
	}

}
