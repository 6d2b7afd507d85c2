package io.roster.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Names;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * Formats the server's report on calls between services: the callers of each service, the
 * failing services, and the instances that callers have ejected.
 *
 * @param json the server's response, or an empty object if the request failed
 * @param failure the reason why the request failed, or {@code null} if it succeeded
 */
record CallReport(JsonObject json, @Nullable String failure) {

	static final String OLD_SERVER = "the server has an older version";

	/**
	 * The maximum number of applications that the server lists for a failure or an
	 * ejection.
	 */
	private static final int MOST_APPLICATIONS = 20;

	/**
	 * Fetches the calls from and to a service, or all calls if the service is
	 * {@code null}. An error is recorded in {@link #failure()} instead of being thrown.
	 */
	static CallReport read(Api api, @Nullable String service) {
		try {
			String path = (service != null) ? Api.path("/calls?service=%s", service) : "/calls";
			Api.Answer answer = api.read(path);
			return new CallReport(answer.requireFound(OLD_SERVER).requireCurrent(), null);
		}
		catch (Failure ex) {
			return new CallReport(new JsonObject(), ex.getMessage());
		}
	}

	/**
	 * Returns a one-line summary such as "2 callers of 3 services", with a note if data
	 * is missing.
	 */
	String summary() {
		return withGaps(count("caller") + " of " + count("service"));
	}

	/**
	 * Counts the distinct values of a field in all calls, and returns a text such as "2
	 * callers".
	 */
	private String count(String field) {
		return Terminal.counted((int) all("calls").map((call) -> call.getString(field)).distinct().count(), field);
	}

	/**
	 * Appends the notes about missing data to the text. If the report could not be
	 * fetched, returns "unknown" and the reason instead.
	 */
	private String withGaps(String known) {
		if (this.failure != null) {
			return "unknown (" + this.failure + ")";
		}
		List<String> gaps = gaps();
		return gaps.isEmpty() ? known : known + "; " + String.join("; ", gaps);
	}

	/**
	 * Returns notes about missing data: instances that do not report their calls, and a
	 * truncated list.
	 */
	private List<String> gaps() {
		List<String> gaps = new ArrayList<>();
		int unknown = this.json.getInt("unknown");
		if (unknown > 0) {
			gaps.add("the calls of %s are unknown (older version, or no starter)"
				.formatted(Terminal.counted(unknown, "instance")));
		}
		if (this.json.getBoolean("truncated")) {
			gaps.add("the list is incomplete");
		}
		return gaps;
	}

	/** Returns the failing services, the worst first. An older server reports none. */
	List<Trouble> failingServices() {
		return all("failures").map(CallReport::failingService).toList();
	}

	private static Trouble failingService(JsonObject failure) {
		return new Trouble(
				"About %d%% of the requests to %s fail: %s.".formatted(failure.getInt("failedPercent"),
						failure.getString("service"), reasonSince(failure)),
				"Affected callers: %s.".formatted(applications(failure)));
	}

	/**
	 * Returns the instances that have the status UP although most callers have ejected
	 * them.
	 */
	List<Trouble> sick() {
		return all("ejections").filter((one) -> one.getBoolean("sick")).map(CallReport::ejectedInstance).toList();
	}

	private static Trouble ejectedInstance(JsonObject ejection) {
		String verdict = ejection.getBoolean("sick") ? "is UP, but fails" : "has failed";
		return new Trouble(
				"%s %s %s: %s.".formatted(ejection.getString("service"), ejection.getString("address"), verdict,
						reasonSince(ejection)),
				"Ejected by %s: %s.".formatted(votes(ejection), applications(ejection)));
	}

	/**
	 * Returns the less severe problems outside of lanes: callers that are cut off,
	 * failing or missing instances, and ejections that {@link #sick()} omits. Adds a
	 * notice if the report could not be fetched from a server that supports it.
	 */
	List<Trouble> notices() {
		List<Trouble> notices = new ArrayList<>(cutOff());
		notices.addAll(inState("FAILING", "Requests to %s fail at an instance that cannot be ejected."));
		notices.addAll(inState("NO_INSTANCE", "\"%s\" is called, but has no instance."));
		for (JsonObject ejection : all("ejections").toList()) {
			if (!ejection.getBoolean("sick") && !isInLane(ejection, "service")) {
				notices.add(ejectedInstance(ejection));
			}
		}
		if (this.failure != null && !this.failure.equals(OLD_SERVER)) {
			notices.add(new Trouble("Whether requests fail or callers have ejected an instance is unknown.", null));
		}
		return notices;
	}

	/**
	 * Returns a notice for each service that has calls in the given state. Skips lanes,
	 * and services that are already listed as failing.
	 * @param text the format of the headline, with {@code %s} for the service name
	 */
	private List<Trouble> inState(String state, String text) {
		Map<String, List<String>> callers = new LinkedHashMap<>();
		for (JsonObject call : where("calls", "state", state).toList()) {
			if (!isInLane(call, "caller") && !isInLane(call, "service")) {
				callers.computeIfAbsent(call.getString("service"), (service) -> new ArrayList<>())
					.add(call.getString("caller"));
			}
		}
		for (JsonObject failure : all("failures").toList()) {
			callers.remove(failure.getString("service"));
		}
		return callers.entrySet()
			.stream()
			.map((entry) -> new Trouble(text.formatted(entry.getKey()),
					"Affected callers: %s.".formatted(Names.abbreviated(entry.getValue()))))
			.toList();
	}

	/**
	 * Returns the callers outside of lanes that cannot reach any of the instances they
	 * call.
	 */
	List<Trouble> cutOff() {
		return all("cutOff").filter((one) -> !isInLane(one, "application"))
			.map((one) -> new Trouble(
					"%s %s is cut off since %s.".formatted(one.getString("application"),
							one.getString("instance", "(no address)"), Terminal.time(one.getString("since"))),
					"It reaches none of the instances that it calls."))
			.toList();
	}

	/**
	 * Describes whether callers have ejected the given instance, and if so, why and since
	 * when.
	 */
	String of(String service, String address) {
		for (JsonObject ejection : where("ejections", "service", service).toList()) {
			if (address.equals(ejection.getString("address"))) {
				return "%s, ejected by %s".formatted(reasonSince(ejection), votes(ejection));
			}
		}
		return this.json.getBoolean("truncated") ? "unknown" : "not ejected";
	}

	/**
	 * Returns how many callers have ejected an instance, such as "2 of 3 callers".
	 */
	private static String votes(JsonObject ejection) {
		return ejection.getInt("ejectedBy") + " of " + Terminal.counted(ejection.getInt("callers"), "caller");
	}

	/**
	 * Returns the reason and start time of a failure or ejection, such as "status 503
	 * since 12:00:00".
	 */
	private static String reasonSince(JsonObject entry) {
		String reason = entry.getString("reason", "");
		if (reason.isEmpty()) {
			reason = "errors";
		}
		else if (reason.matches("\\d+")) {
			reason = "status " + reason;
		}
		return reason + " since " + Terminal.time(entry.getString("since"));
	}

	/**
	 * Returns an abbreviated list of the applications that report a failure or ejection.
	 */
	private static String applications(JsonObject entry) {
		List<String> names = entry.getArray("applications").stream().map(String::valueOf).toList();
		if (names.size() < MOST_APPLICATIONS) {
			return Names.abbreviated(names);
		}
		List<String> shown = Names.fitting(names.subList(0, MOST_APPLICATIONS - 1));
		return "%s and at least %d more".formatted(String.join(", ", shown), names.size() - shown.size());
	}

	boolean isCalled(String service) {
		return where("calls", "service", service).findAny().isPresent();
	}

	/** Returns one line with the first callers of a service. */
	String calledBy(String service) {
		List<String> callers = where("calls", "service", service).map((call) -> caller(call, "")).toList();
		String names = callers.isEmpty() ? "none reported" : Names.abbreviated(callers);
		return "Called by: " + withGaps(names);
	}

	/**
	 * Returns the lines with all callers of a service, and all services that it calls.
	 */
	List<String> neighbours(String service) {
		List<String> lines = new ArrayList<>();
		if (isCalled(service)) {
			List<String> callers = where("calls", "service", service).map(CallReport::callerWithState).toList();
			lines.addAll(Names.lines("Called by:", callers));
			gaps().forEach((gap) -> lines.add("Note: " + gap));
		}
		else {
			lines.add(calledBy(service));
		}
		List<String> targets = where("calls", "caller", service).map(CallReport::target).toList();
		if (!targets.isEmpty()) {
			lines.addAll(Names.lines("Calls:", targets));
		}
		return lines;
	}

	private static String callerWithState(JsonObject call) {
		String trouble = switch (call.getString("state")) {
			case "FAILING" -> ", " + failedCalls(call);
			case "EJECTED" -> ", ejects an instance of this service";
			default -> "";
		};
		return caller(call, trouble);
	}

	/**
	 * Returns the caller's name, followed by its instance count and the given suffix in
	 * parentheses.
	 */
	private static String caller(JsonObject call, String trouble) {
		return "%s (%s%s)".formatted(call.getString("caller"), Terminal.counted(call.getInt("instances"), "instance"),
				trouble);
	}

	/**
	 * Returns the name of the called service, followed by the problem with the calls, if
	 * any.
	 */
	private static String target(JsonObject call) {
		String problem = switch (call.getString("state")) {
			case "NO_INSTANCE" -> " (no instance)";
			case "FAILING" -> " (" + failedCalls(call) + ")";
			case "EJECTED" -> " (with ejections)";
			default -> "";
		};
		return call.getString("service") + problem;
	}

	private static String failedCalls(JsonObject call) {
		int percent = call.getInt("failedPercent");
		return (percent > 0) ? "about " + percent + "% of calls fail" : "calls fail";
	}

	private static boolean isInLane(JsonObject entry, String field) {
		return LanesCommand.isInLane(entry.getString(field));
	}

	/**
	 * Returns the entries of the named JSON array in which a field has the given value.
	 */
	private Stream<JsonObject> where(String list, String field, String name) {
		return all(list).filter((one) -> name.equals(one.getString(field)));
	}

	/**
	 * Returns the entries of the named JSON array, or none if the array is missing.
	 */
	private Stream<JsonObject> all(String list) {
		return ValueUsage.objects(this.json, list).stream();
	}

}
