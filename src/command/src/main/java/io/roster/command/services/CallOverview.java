package io.roster.command.services;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Names;
import io.roster.command.terminal.ProblemMessage;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * Formats the server's report on calls between services: the callers of each service, the
 * failing services, and the instances that callers have ejected (temporarily stopped
 * using).
 *
 * @param json the server's response, or an empty object if the request failed
 * @param failure the reason why the request failed, or {@code null} if it succeeded
 */
public record CallOverview(JsonObject json, @Nullable String failure) {

	/**
	 * The maximum number of applications that the server lists for a failure or an
	 * ejection.
	 */
	private static final int MAX_APPLICATIONS = 20;

	/**
	 * Fetches the calls from and to a service, or all calls if the service is
	 * {@code null}. An error, including stale data, is recorded in {@link #failure()}
	 * instead of being thrown.
	 */
	public static CallOverview read(Api api, @Nullable String service) {
		try {
			String path = (service != null) ? Api.path("/calls?service=%s", service) : "/calls";
			return new CallOverview(api.read(path).requireCurrent(), null);
		}
		catch (Failure ex) {
			return new CallOverview(new JsonObject(), ex.getMessage());
		}
	}

	private String withGaps(String known) {
		if (this.failure != null) {
			return "unknown (" + this.failure + ")";
		}
		List<String> gaps = gaps();
		return gaps.isEmpty() ? known : known + "; " + String.join("; ", gaps);
	}

	private List<String> gaps() {
		List<String> gaps = new ArrayList<>();
		int unknown = this.json.getInt("unknown");
		if (unknown > 0) {
			gaps.add("the calls of %s are unknown (older version, or no starter)"
				.formatted(Terminal.formatCount(unknown, "instance")));
		}
		if (this.json.getBoolean("truncated")) {
			gaps.add("the list is incomplete");
		}
		return gaps;
	}

	/** Returns the failing services, the worst first. */
	List<ProblemMessage> failingServices() {
		return entries("failures").map(CallOverview::describeFailingService).toList();
	}

	private static ProblemMessage describeFailingService(JsonObject failure) {
		return new ProblemMessage(
				"About %d%% of the requests to %s fail: %s.".formatted(failure.getInt("failedPercent"),
						failure.getString("service"), reasonSince(failure)),
				"Affected callers: %s.".formatted(formatApplications(failure)));
	}

	/**
	 * Returns the callers outside of lanes that cannot reach any of the instances they
	 * call.
	 */
	List<ProblemMessage> cutOffCallers() {
		return entries("cutOff").filter((entry) -> !isInLane(entry, "application"))
			.map((entry) -> new ProblemMessage(
					"%s %s is cut off since %s.".formatted(entry.getString("application"),
							entry.getString("instance", "(no address)"), Terminal.formatTime(entry.getString("since"))),
					"It reaches none of the instances that it calls."))
			.toList();
	}

	/**
	 * Describes why, since when and by how many callers the given instance is ejected. If
	 * no ejection is listed, returns "unknown" for a truncated report, and otherwise "not
	 * ejected", even if the report could not be fetched.
	 */
	String describeEjection(String service, String address) {
		for (JsonObject ejection : entriesWhere("ejections", "service", service).toList()) {
			if (address.equals(ejection.getString("address"))) {
				return "%s, ejected by %s".formatted(reasonSince(ejection), formatEjectionCount(ejection));
			}
		}
		return this.json.getBoolean("truncated") ? "unknown" : "not ejected";
	}

	private static String formatEjectionCount(JsonObject ejection) {
		return ejection.getInt("ejectedBy") + " of " + Terminal.formatCount(ejection.getInt("callers"), "caller");
	}

	private static String reasonSince(JsonObject entry) {
		String reason = entry.getString("reason", "");
		if (reason.isEmpty()) {
			reason = "errors";
		}
		else if (reason.matches("\\d+")) {
			reason = "status " + reason;
		}
		return reason + " since " + Terminal.formatTime(entry.getString("since"));
	}

	private static String formatApplications(JsonObject entry) {
		List<String> names = entry.getArray("applications").stream().map(String::valueOf).toList();
		if (names.size() < MAX_APPLICATIONS) {
			return Names.abbreviated(names);
		}
		List<String> shown = Names.fitting(names.subList(0, MAX_APPLICATIONS - 1));
		return "%s and at least %d more".formatted(String.join(", ", shown), names.size() - shown.size());
	}

	/**
	 * Returns whether the report lists at least one caller of the service.
	 */
	boolean isCalled(String service) {
		return entriesWhere("calls", "service", service).findAny().isPresent();
	}

	/**
	 * Returns one line with the first callers of a service, or "none reported", followed
	 * by any notes about missing data. The line says "unknown" if the report could not be
	 * fetched.
	 */
	String calledBy(String service) {
		List<String> callers = entriesWhere("calls", "service", service).map((call) -> formatCaller(call, "")).toList();
		String names = callers.isEmpty() ? "none reported" : Names.abbreviated(callers);
		return "Called by: " + withGaps(names);
	}

	/**
	 * Returns the lines with all callers of a service, any notes about missing data, and
	 * the services that it calls, if any. Entries mention failures and ejections. Without
	 * callers, the first line is that of {@link #calledBy}.
	 */
	List<String> describeCallersAndTargets(String service) {
		List<String> lines = new ArrayList<>();
		if (isCalled(service)) {
			List<String> callers = entriesWhere("calls", "service", service).map(CallOverview::formatCallerWithState)
				.toList();
			lines.addAll(Names.lines("Called by:", callers));
			gaps().forEach((gap) -> lines.add("Note: " + gap));
		}
		else {
			lines.add(calledBy(service));
		}
		List<String> targets = entriesWhere("calls", "caller", service).map(CallOverview::formatTarget).toList();
		if (!targets.isEmpty()) {
			lines.addAll(Names.lines("Calls:", targets));
		}
		return lines;
	}

	private static String formatCallerWithState(JsonObject call) {
		String suffix = switch (call.getString("state")) {
			case "FAILING" -> ", " + formatFailureRate(call);
			case "EJECTED" -> ", ejects an instance of this service";
			default -> "";
		};
		return formatCaller(call, suffix);
	}

	private static String formatCaller(JsonObject call, String suffix) {
		return "%s (%s%s)".formatted(call.getString("caller"),
				Terminal.formatCount(call.getInt("instances"), "instance"), suffix);
	}

	private static String formatTarget(JsonObject call) {
		String problem = switch (call.getString("state")) {
			case "NO_INSTANCE" -> " (no instance)";
			case "FAILING" -> " (" + formatFailureRate(call) + ")";
			case "EJECTED" -> " (with ejections)";
			default -> "";
		};
		return call.getString("service") + problem;
	}

	private static String formatFailureRate(JsonObject call) {
		int percent = call.getInt("failedPercent");
		return (percent > 0) ? "about " + percent + "% of calls fail" : "calls fail";
	}

	private static boolean isInLane(JsonObject entry, String field) {
		return LanesCommand.isInLane(entry.getString(field));
	}

	private Stream<JsonObject> entriesWhere(String list, String field, String name) {
		return entries(list).filter((entry) -> name.equals(entry.getString(field)));
	}

	private Stream<JsonObject> entries(String list) {
		return ValueUsage.objects(this.json, list).stream();
	}

}
