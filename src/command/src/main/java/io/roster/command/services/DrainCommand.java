package io.roster.command.services;

import java.util.List;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code roster drain} command, which takes an instance, or all instances of a host,
 * out of service.
 */
@Command(name = "drain", customSynopsis = "roster drain [OPTIONS] (SERVICE INSTANCE | --host HOST)",
		description = "Take an instance, or all instances of a host, out of service. "
				+ "They get no new requests, and finish those that they have.",
		footer = { "", "The status stays until 'roster undrain', or until the process ends.", "",
				"Without --force, a drain changes nothing if a service would lose its last usable instance, and the exit code is 1. An instance that most callers have ejected is not usable. A lane may lose its last instance if normal instances can take its requests.",
				"",
				"--host leaves instances alone that are not UP. If an instance cannot be changed, the exit code is 1. "
						+ "It is safe to repeat the command." })
public final class DrainCommand extends StatusChangeCommand {

	@Option(names = "--out-of-service",
			description = "Set OUT_OF_SERVICE instead of DRAINING, for a process that keeps running. Its crash then does not count as planned.")
	boolean staysRunning;

	@Option(names = "--force", description = "Also drain the last usable instances of a service.")
	boolean force;

	@Override
	String status() {
		return this.staysRunning ? "OUT_OF_SERVICE" : "DRAINING";
	}

	@Override
	boolean protectsLastInstance() {
		return !this.force;
	}

	@Override
	List<String> hostOptions() {
		return List.of("--dry-run", "--fingerprint");
	}

	@Override
	void changeHost(Host host) {
		JsonObject body = createHostRequest(this.staysRunning);
		// The server lists the instances of a drain that it would refuse only with force.
		body.put("force", this.force || this.dryRun);
		Api.Response response = host.change(createApi(), "drain", this.fingerprint, body);
		if (response.isProblem("last-instances")) {
			HostReport refusal = toRefusal(host, response.problem().getArray("services"));
			terminal().printJson(refusal.json());
			throw lastInstancesFailure(refusal);
		}
		HostReport report = new HostReport(response.requireSuccess());
		report.print(terminal());
		if (!report.lastOf().isEmpty()) {
			if (!this.force) {
				throw lastInstancesFailure(report);
			}
			String verb = this.dryRun ? "would have" : "have";
			terminal().printError("warning: these services %s no usable instance: %s".formatted(verb,
					String.join(", ", report.lastOf())));
		}
		if (!report.leftWithOwnStatus().isEmpty()) {
			terminal().printError("warning: these instances are not drained, and get requests when they recover: "
					+ String.join(", ", report.leftWithOwnStatus()));
		}
		report.requireNoFailures(terminal());
	}

	/** Programs get the services in the same field as after a forced drain. */
	private HostReport toRefusal(Host host, JsonArray services) {
		JsonObject json = new JsonObject();
		json.put("host", host.address());
		json.put("dryRun", this.dryRun);
		json.put("status", status());
		json.put("lastOf", services);
		json.put("instances", new JsonArray());
		return new HostReport(json);
	}

	private Failure lastInstancesFailure(HostReport report) {
		String result = this.dryRun ? "the drain would be refused" : "nothing was changed";
		return new Failure(Failure.REFUSED,
				"%s, because these services would have no usable instance: %s. If that is intended, add --force"
					.formatted(result, String.join(", ", report.lastOf())));
	}

}
