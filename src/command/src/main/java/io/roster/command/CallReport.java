package io.roster.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.config.ValueUsage;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * What the commands say of who calls whom, and of the instances that callers have
 * ejected.
 *
 * @param json the answer of the server; empty if there is none
 * @param failure why there is no answer
 */
record CallReport(JsonObject json, @Nullable String failure) {

	static final String OLD_SERVER = "the server has an older version";

	/** Reads the calls from and to a service, or all calls. Does not fail. */
	static CallReport read(Api api, @Nullable String service) {
		try {
			Api.Answer answer = api.read((service != null) ? Api.path("/calls?service=%s", service) : "/calls");
			return new CallReport(answer.requireFound(OLD_SERVER).requireCurrent(), null);
		}
		catch (Failure ex) {
			return new CallReport(new JsonObject(), ex.getMessage());
		}
	}

	/** Such as "2 callers of 3 services". */
	String summary() {
		return withGaps(count("caller") + " of " + count("service"));
	}

	private String count(String field) {
		return Terminal.counted((int) all("calls").map((call) -> call.getString(field)).distinct().count(), field);
	}

	private String withGaps(String known) {
		int unknown = this.json.getInt("unknown");
		String silent = "; the calls of %s are unknown (older version, or no starter)"
			.formatted(Terminal.counted(unknown, "instance"));
		return (this.failure != null) ? "unknown (" + this.failure + ")" : known + ((unknown > 0) ? silent : "")
				+ (this.json.getBoolean("truncated") ? "; the list is incomplete" : "");
	}

	/** The instances that are up, and that most callers have ejected. */
	List<String> sick() {
		return all("ejections").filter((one) -> one.getBoolean("sick"))
			.map((one) -> "%s %s is UP, but %s.".formatted(one.getString("service"), one.getString("address"),
					ejection(one)))
			.toList();
	}

	/** The other trouble outside of lanes. */
	List<String> notices() {
		List<String> notices = new ArrayList<>(cutOff());
		notices.addAll(inState("FAILING", "The calls of %s to %s fail, at instances that it may not eject."));
		notices.addAll(inState("NO_INSTANCE", "%s calls \"%s\", which has no instance."));
		all("ejections").filter((one) -> !one.getBoolean("sick") && !isInLane(one, "service"))
			.forEach((one) -> notices
				.add("%s %s: %s.".formatted(one.getString("service"), one.getString("address"), ejection(one))));
		if (this.failure != null && !this.failure.equals(OLD_SERVER)) {
			notices.add("Whether callers have ejected an instance is unknown.");
		}
		return notices;
	}

	private List<String> inState(String state, String text) {
		return where("calls", "state", state).filter((call) -> !isInLane(call, "caller") && !isInLane(call, "service"))
			.map((call) -> text.formatted(call.getString("caller"), call.getString("service")))
			.toList();
	}

	List<String> cutOff() {
		return all("cutOff").filter((one) -> !isInLane(one, "application"))
			.map((one) -> "%s %s is cut off since %s: it reaches none of the instances that it calls.".formatted(
					one.getString("application"), one.getString("instance", "(no address)"),
					Terminal.time(one.getString("since"))))
			.toList();
	}

	/** What the callers see of one instance. */
	String of(String service, String address) {
		return where("ejections", "service", service).filter((one) -> address.equals(one.getString("address")))
			.map(CallReport::ejection)
			.findFirst()
			.orElse(this.json.getBoolean("truncated") ? "unknown" : "not ejected");
	}

	private static String ejection(JsonObject one) {
		return "%d of %d callers have ejected it (%s): %s since %s".formatted(one.getInt("ejectedBy"),
				one.getInt("callers"), joined(one.getArray("applications").stream().map(String::valueOf)),
				one.getString("reason", "failures"), Terminal.time(one.getString("since")));
	}

	boolean isCalled(String service) {
		return where("calls", "service", service).findAny().isPresent();
	}

	String calledBy(String service) {
		return "Called by: " + withGaps(
				joined(where("calls", "service", service).map((call) -> "%s (%s%s)".formatted(call.getString("caller"),
						Terminal.counted(call.getInt("instances"), "instance"),
						call.getString("state").equals("FAILING") ? ", calls fail" : ""))));
	}

	/** The services that an application calls. */
	List<String> targets(String caller) {
		return where("calls", "caller", caller)
			.map((call) -> call.getString("service") + switch (call.getString("state")) {
				case "NO_INSTANCE" -> " (no instance)";
				case "FAILING" -> " (calls fail)";
				case "EJECTED" -> " (with ejections)";
				default -> "";
			})
			.toList();
	}

	private static String joined(Stream<String> names) {
		String text = names.collect(Collectors.joining(", "));
		return text.isEmpty() ? "none reported" : text;
	}

	private static boolean isInLane(JsonObject entry, String field) {
		return LanesCommand.isInLane(entry.getString(field));
	}

	private Stream<JsonObject> where(String list, String field, String name) {
		return all(list).filter((one) -> name.equals(one.getString(field)));
	}

	private Stream<JsonObject> all(String list) {
		return ValueUsage.objects(this.json, list).stream();
	}

}
