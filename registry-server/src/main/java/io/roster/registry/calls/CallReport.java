package io.roster.registry.calls;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.registry.calls.CallsView.State;
import io.roster.registry.reports.ReportData;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What one instance reports on its calls. All texts and lists are bounded.
 *
 * @param caller the instance
 * @param created the czxid of the znode
 * @param calls each service once
 * @param truncated whether calls or ejections are missing
 */
record CallReport(Caller caller, long created, List<Call> calls, boolean truncated) {

	/** For the calls, and for the ejections of all calls together. */
	static final int MOST_ENTRIES = 200;

	static final int LONGEST_TEXT = 300;

	private static final long LONGEST_MILLIS = Duration.ofDays(3650).toMillis();

	static @Nullable CallReport of(ReportData data) {
		JsonNode json = data.json();
		Caller caller = new Caller(text(json, "application"), text(json, "instance"));
		if (!data.isOfCalls() || caller.application().isEmpty()) {
			return null;
		}
		Map<String, Call> calls = new HashMap<>();
		int room = MOST_ENTRIES;
		for (JsonNode call : entries(json.path("calls"), "service", MOST_ENTRIES)) {
			String service = text(call, "service");
			Map<Target, Ejected> ejected = new HashMap<>();
			for (JsonNode each : entries(call.path("ejected"), "address", Math.max(0, room))) {
				long age = Math.max(0, Math.min(each.path("forMs").longValue(0), LONGEST_MILLIS));
				ejected.put(new Target(service, text(each, "address")),
						new Ejected(caller, text(each, "cause").equals("CONNECTION"), text(each, "reason"),
								Instant.ofEpochMilli(data.stat().getMtime() - age)));
			}
			room -= call.path("ejected").size();
			calls.put(service,
					new Call(service, call.path("instances").intValue(Integer.MAX_VALUE),
							call.path("idle").asBoolean(false) && ejected.isEmpty(), !call.path("failing").isEmpty(),
							Map.copyOf(ejected)));
		}
		return new CallReport(caller, data.stat().getCzxid(), List.copyOf(calls.values()),
				room < 0 || calls.size() < json.path("calls").size() || json.path("truncated").asBoolean(false));
	}

	private static List<JsonNode> entries(JsonNode list, String key, int most) {
		return list.valueStream().limit(most).filter((entry) -> !text(entry, key).isEmpty()).toList();
	}

	private static String text(JsonNode parent, String field) {
		return Objects.requireNonNullElse(ReportData.text(parent.path(field), LONGEST_TEXT), "");
	}

	/** The calls that say something about the health of their services. */
	List<Call> active() {
		return this.calls.stream().filter((call) -> !call.idle()).toList();
	}

	Map<Target, Ejected> ejected() {
		Map<Target, Ejected> all = new HashMap<>();
		this.calls.forEach((call) -> all.putAll(call.ejected()));
		return all;
	}

	record Caller(String application, String instance) {
	}

	record Target(String service, String address) {
	}

	record Ejected(Caller caller, boolean unreachable, String reason, Instant since) {
	}

	record Call(String service, int instances, boolean idle, boolean failing, Map<Target, Ejected> ejected) {

		State state() {
			if (this.instances == 0) {
				return State.NO_INSTANCE;
			}
			if (this.failing) {
				return State.FAILING;
			}
			return this.ejected.isEmpty() ? State.WELL : State.EJECTED;
		}

		boolean reachesNobody() {
			return this.ejected.values().stream().filter(Ejected::unreachable).count() >= this.instances;
		}

	}

}
