package io.roster.command.status;

import java.util.List;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;

/**
 * The part of {@code roster status} that covers the health checks of registry-server.
 *
 * @param warnings a message for each replica that cannot reach instances
 */
record CheckReport(List<String> warnings) {

	/**
	 * Fetches the report. Returns an empty report if the request fails.
	 */
	static CheckReport read(Api api) {
		try {
			JsonObject response = api.read("/checks").requireSuccess();
			return new CheckReport(
					ValueUsage.objects(response, "unreachable").stream().map(CheckReport::describe).toList());
		}
		catch (Failure ex) {
			// The other requests report a server that fails.
			return new CheckReport(List.of());
		}
	}

	private static String describe(JsonObject unreachable) {
		return ("The replica %s cannot reach %s with a health check, such as %s, although another replica can. "
				+ "Check the routes, the firewall and the DNS of %1$s.")
			.formatted(unreachable.getString("replica"),
					Terminal.formatCount(unreachable.getInt("instances"), "instance"),
					unreachable.getString("example"));
	}

}
