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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Base class for the commands that set the status of one instance, or of all instances of
 * a host.
 */
abstract class StatusChangeCommand extends Subcommand implements Runnable {

	@Parameters(index = "0", arity = "0..1", paramLabel = "SERVICE", description = "The name of the service.")
	@Nullable String service;

	@Parameters(index = "1", arity = "0..1", paramLabel = "INSTANCE",
			description = "The address or the id of the instance.")
	@Nullable String instance;

	@Option(names = "--host", paramLabel = "HOST",
			description = "All instances with this address, in place of SERVICE and INSTANCE.")
	@Nullable String host;

	@Option(names = "--why", paramLabel = "REASON", description = "The reason, which is recorded with the change.")
	@Nullable String why;

	@Option(names = "--dry-run", description = "With --host: only show what would change.")
	boolean dryRun;

	@Option(names = "--fingerprint", paramLabel = "TEXT",
			description = "With --host: change nothing unless a dry run still has this fingerprint.")
	@Nullable String fingerprint;

	/** Returns the status that a single instance gets. */
	abstract String status();

	/** Returns whether the change must leave the service a usable instance. */
	abstract boolean protectsLastInstance();

	/** Returns the names of the options that are an error without {@code --host}. */
	abstract List<String> hostOptions();

	abstract void changeHost(Host host);

	@Override
	public void run() {
		if (this.host != null) {
			if (this.service != null) {
				throw usageError("name either SERVICE and INSTANCE, or --host. --host changes all services of a host");
			}
			changeHost(new Host(this.host));
			return;
		}
		if (this.service == null) {
			throw usageError("Missing required parameters: 'SERVICE', 'INSTANCE'");
		}
		if (this.instance == null) {
			throw usageError("Missing required parameter: 'INSTANCE'");
		}
		for (String option : hostOptions()) {
			if (hasOption(option)) {
				throw usageError(option + " works only with --host. Nothing was changed");
			}
		}
		changeInstance(this.service, this.instance);
	}

	/** Creates a request body with the fields that all changes of a host have. */
	JsonObject createHostRequest(boolean outOfService) {
		JsonObject body = new JsonObject();
		if (this.why != null) {
			body.put("reason", this.why);
		}
		body.put("outOfService", outOfService);
		body.put("dryRun", this.dryRun);
		return body;
	}

	private void changeInstance(String service, String instance) {
		Api api = createApi();
		String status = status();
		List<JsonObject> instances = Api.entries(api.get(Api.path("/services/%s", service)), "instances");
		JsonObject found = Instances.find(instances, service, instance);
		Map<String, String> change = (this.why != null) ? Map.of("status", status, "reason", this.why)
				: Map.of("status", status);
		String path = Api.path("/services/%s/instances/%s", service, found.getString("id"));
		String query = protectsLastInstance() ? "?unlessLast=true" : "";
		Api.Response response = api.call("PATCH", path + query, change, Map.of());
		if (response.isProblem("instances-changed")) {
			throw new Failure(Failure.REFUSED,
					("nothing was changed, because %s would have no usable instance: no other instance is up, "
							+ "or most callers have ejected the others. If that is intended, add --force")
						.formatted(service));
		}
		JsonObject changed = response.requireSuccess();
		String text = "%s %s is %s.".formatted(service, Instances.address(found), changed.getString("status"));
		Terminal terminal = terminal();
		terminal.printJson(changed);
		if (!status.equals(changed.getString("status"))) {
			throw new Failure(Failure.REFUSED,
					text + " Its own status or its health check keeps it from being " + status);
		}
		terminal.print(Terminal.escape(text));
		if (status.equals("UP") || !isOnlyOneUp(found, instances)) {
			return;
		}
		if (terminal.isJson) {
			terminal.printError("warning: it was the last instance of %s that was up".formatted(service));
			return;
		}
		String callers = CallOverview.read(api, service).calledBy(service);
		terminal.print(terminal.yellow("It was the last instance that was up. " + Terminal.escape(callers)));
	}

	private static boolean isOnlyOneUp(JsonObject instance, List<JsonObject> instances) {
		List<String> up = instances.stream().filter(Instances::isUp).map((each) -> each.getString("id")).toList();
		return up.equals(List.of(instance.getString("id")));
	}

}
