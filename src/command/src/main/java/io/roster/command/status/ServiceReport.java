package io.roster.command.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.grack.nanojson.JsonObject;
import io.roster.command.api.Api;
import io.roster.command.api.InstanceEvent;
import io.roster.command.terminal.Failure;
import io.roster.command.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code roster status} that covers the services that are down or partly
 * down. The server decides which these are, and this class only words its findings.
 *
 * @param findings the findings of the server, the worst first
 * @param failure why the findings are unknown, or {@code null} if they are known
 */
record ServiceReport(List<JsonObject> findings, @Nullable String failure) {

	/**
	 * Fetches the report. An error is recorded in {@link #failure()} instead of being
	 * thrown.
	 */
	static ServiceReport read(Api api) {
		try {
			Api.Response response = api.read("/service-findings");
			if (response.isNotReadYet()) {
				return new ServiceReport(List.of(), "the server has not read its history yet.");
			}
			return new ServiceReport(Api.entries(response.requireSuccess(), "findings"), null);
		}
		catch (Failure ex) {
			return new ServiceReport(List.of(), String.valueOf(ex.getMessage()));
		}
	}

	/** Describes the services that have instances, of which none is up. */
	List<String> describeDown() {
		return describeAll((finding) -> hasLevel(finding, "CRITICAL") && finding.getInt("registered") > 0);
	}

	/** Describes the services that have lost all their instances. */
	List<String> describeLost() {
		return describeAll((finding) -> hasLevel(finding, "CRITICAL") && finding.getInt("registered") == 0);
	}

	/** Describes the services of a level, such as {@code WARNING}. */
	List<String> describe(String level) {
		return describeAll((finding) -> hasLevel(finding, level));
	}

	private static boolean hasLevel(JsonObject finding, String level) {
		return level.equals(finding.getString("level"));
	}

	private List<String> describeAll(Predicate<JsonObject> isWanted) {
		return this.findings.stream()
			.filter(isWanted)
			.map((finding) -> finding.getString("service") + ": " + describe(finding))
			.toList();
	}

	/** Returns how many registered instances are down and not by plan, by service. */
	Map<String, Integer> downByService() {
		Map<String, Integer> counts = new HashMap<>();
		this.findings.forEach((finding) -> counts.put(finding.getString("service"), finding.getInt("down")));
		return counts;
	}

	private static String describe(JsonObject finding) {
		JsonObject reason = finding.getObject("reason");
		if (reason == null || hasLevel(finding, "CRITICAL")) {
			return describeOutage(finding.getInt("registered"), reason);
		}
		int count = reason.getInt("instances");
		if ("LEFT".equals(reason.getString("cause"))) {
			return "%d of %s %s stopped or died.".formatted(count,
					Terminal.formatCount(count + finding.getInt("up"), "instance"), (count == 1) ? "has" : "have");
		}
		if ("REPLACED".equals(reason.getString("cause"))) {
			return "%s %s still registered.".formatted(Terminal.formatCount(count, "replaced instance"),
					(count == 1) ? "is" : "are");
		}
		int failed = finding.getInt("down") + finding.getInt("died");
		String share = "%d of %s".formatted(failed, Terminal.formatCount(failed + finding.getInt("up"), "instance"));
		if (count == failed) {
			return "%s %s.".formatted(share, describeReason(reason));
		}
		return "%s are down or have died; %d %s.".formatted(share, count, describeReason(reason));
	}

	private static String describeOutage(int registered, @Nullable JsonObject reason) {
		if (registered > 0) {
			String outage = "0 of %d instances are up.".formatted(registered);
			return (reason != null) ? "%s %d %s.".formatted(outage, reason.getInt("instances"), describeReason(reason))
					: outage;
		}
		if (reason == null) {
			return "no instance is up.";
		}
		return "0 up since %s (%s).".formatted(Terminal.formatTime(reason.getString("since")), describeDetail(reason));
	}

	private static String describeReason(JsonObject reason) {
		boolean isOne = reason.getInt("instances") == 1;
		String predicate = switch (reason.getString("cause", "")) {
			case "CHECK_FAILED" -> isOne ? "fails its health check" : "fail their health check";
			case "OWN_STATUS" -> isOne ? "reports itself as down" : "report themselves as down";
			case "DIED" -> isOne ? "has died" : "have died";
			default -> isOne ? "is down" : "are down";
		};
		String detail = describeDetail(reason);
		return (detail != null) ? predicate + " (" + detail + ")" : predicate;
	}

	private static @Nullable String describeDetail(JsonObject reason) {
		String detail = reason.getString("detail");
		boolean isDeparture = detail != null && "DIED".equals(reason.getString("cause"));
		return isDeparture ? InstanceEvent.describeDeparture(detail) : detail;
	}

}
