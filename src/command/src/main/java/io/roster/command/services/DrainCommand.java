package io.roster.command.services;

import java.util.List;
import java.util.Map;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.Instances;
import io.roster.command.subcommand.Subcommand;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code roster drain} command, which takes an instance out of service.
 */
@Command(name = "drain",
		description = "Take an instance out of service. It gets no new requests, and finishes those that it has.",
		footer = "The status stays until 'roster undrain', or until the process ends.")
public final class DrainCommand extends Subcommand implements Runnable {

	@Parameters(index = "0", paramLabel = "SERVICE", description = "The name of the service.")
	String service = "";

	@Parameters(index = "1", paramLabel = "INSTANCE", description = "The address or the id of the instance.")
	String instance = "";

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, for the console and the change log.")
	@Nullable String why;

	@Option(names = "--out-of-service",
			description = "The process keeps running: do not record its end as a normal stop.")
	boolean staysRunning;

	@Override
	public void run() {
		String status = this.staysRunning ? "OUT_OF_SERVICE" : "DRAINING";
		setStatus(this, this.service, this.instance, status, this.why);
	}

	/**
	 * Sets the status of the instance with the given id or address, and prints the
	 * result. If this takes the service's last available instance out of service, the
	 * text output has a warning that names the callers.
	 * @throws Failure if not exactly one instance matches, or if the instance's own
	 * status or health check overrides the new status
	 */
	static void setStatus(Subcommand command, String service, String instance, String status, @Nullable String why) {
		Api api = command.createApi();
		List<JsonObject> instances = Api.entries(api.get(Api.path("/services/%s", service)), "instances");
		JsonObject found = Instances.find(instances, service, instance);
		Map<String, String> change = (why != null) ? Map.of("status", status, "reason", why) : Map.of("status", status);
		JsonObject changed = api.change("PATCH", Api.path("/services/%s/instances/%s", service, found.getString("id")),
				change);
		String text = "%s %s is %s.".formatted(service, Instances.address(found), changed.getString("status"));
		Terminal terminal = command.terminal();
		terminal.printJson(changed);
		if (!status.equals(changed.getString("status"))) {
			throw new Failure(Failure.REFUSED,
					text + " Its own status or its health check keeps it from being " + status);
		}
		terminal.print(Terminal.escape(text));
		boolean wasLast = instances.stream().filter(Instances::isUp).toList().equals(List.of(found));
		if (wasLast && !status.equals("UP") && !terminal.isJson) {
			String callers = CallOverview.read(api, service).calledBy(service);
			terminal.print(terminal.yellow("It was the last instance that was up. " + Terminal.escape(callers)));
		}
	}

}
